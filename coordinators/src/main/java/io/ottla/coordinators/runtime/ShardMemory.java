package io.ottla.coordinators.runtime;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.Holder;
import io.ottla.limits.heap.Tally;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** The heap of a node's shards of one topic. It also reserves room for the shards that a failover would add (safety rule P3). Thread-safe. */
final class ShardMemory implements AutoCloseable {
    private static final Holder OTHER_NODE = new Holder(HeapShare.FAILOVER, "another node");

    private static final long WORTH_UNLOADING_BYTES = 1 << 20;

    private final HeapAccount heap;
    private final Map<Integer, Tally> shards = new ConcurrentHashMap<>();
    private final Tally failover;
    private final IntSupplier reservedShards;

    /** {@code unload} ends the term of a partition's shard. */
    ShardMemory(HeapAccount heap, int nodeId, Supplier<Optional<TopicImage>> topic, IntConsumer unload) {
        this.heap = heap;
        this.reservedShards =
                () -> topic.get().map(image -> ledAfterFailover(image, nodeId)).orElse(0);
        this.failover = heap.tally(tally -> {
            reserve(tally);
            unloadLargestIfOverrun(unload);
        });
    }

    private synchronized void reserve(Tally tally) {
        tally.set(Map.of(OTHER_NODE, bytesOfFurther(reservedShards.getAsInt())));
    }

    /** Whether the node has more shards than one failover leaves it. That lasts until it has given some back. */
    boolean exceedsReserve() {
        return shards.size() > reservedShards.getAsInt();
    }

    /** Other nodes decide on this one's replicas and schemas. If those overrun the heap, shards give way and load again once they fit. */
    private void unloadLargestIfOverrun(IntConsumer unload) {
        if (heap.isOverrun()) {
            shards.entrySet().stream()
                    .max(Comparator.comparingLong(shard -> shard.getValue().bytes()))
                    .filter(shard -> shard.getValue().bytes() > WORTH_UNLOADING_BYTES)
                    .ifPresent(shard -> unload.accept(shard.getKey()));
        }
    }

    /** The tally of a shard that begins. */
    Tally begin(int partition) {
        end(partition);
        Tally tally = heap.tally();
        shards.put(partition, tally);
        // The shard would otherwise count twice until the next tending: as loaded, and as reserved.
        reserve(failover);
        return tally;
    }

    void end(int partition) {
        Tally tally = shards.remove(partition);
        if (tally != null) {
            tally.close();
        }
    }

    /**
     * How many partitions the node leads after the loss of the broker that leaves it most. It goes by the preferred order of the replicas,
     * so the number stays the same when that broker does fail.
     */
    static int ledAfterFailover(TopicImage topic, int nodeId) {
        int own = 0;
        Map<Integer, Integer> inherited = new HashMap<>();
        for (PartitionImage partition : topic.partitions()) {
            List<Integer> replicas = partition.replicas();
            int place = replicas.indexOf(nodeId);
            own += place == 0 ? 1 : 0;
            if (place == 1) {
                inherited.merge(replicas.get(0), 1, Integer::sum);
            }
        }
        return own + inherited.values().stream().max(Integer::compare).orElse(0);
    }

    /** Names are hashed to partitions, so the median shard here stands for the others. One huge group says nothing about them. */
    private long bytesOfFurther(int led) {
        long[] sizes = shards.values().stream().mapToLong(Tally::bytes).sorted().toArray();
        return sizes.length == 0 ? 0 : sizes[(sizes.length - 1) / 2] * Math.max(0, led - sizes.length);
    }

    @Override
    public void close() {
        failover.close();
        shards.keySet().forEach(this::end);
    }
}

package io.ottla.protocol.outbound;

import io.ottla.actors.relay.Relay;
import io.ottla.actors.relay.state.Pointer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.message.FetchResponseData;

/** The partitions of one stream whose records are being loaded from the store. Loads end on any thread; all else belongs to the stream. */
final class StoreLoads {
    private final Supplier<Optional<Relay>> relay;
    private final Runnable wake;
    private List<Wanted> wanted = new ArrayList<>();

    /** A partition is in one load, unless its follower has asked again meanwhile. */
    private final Queue<Ended> ended = new ConcurrentLinkedQueue<>();

    /**
     * A response that has pointers instead of records.
     *
     * @param ticket tells this load from later ones of the partition
     */
    record Wanted(FollowedPartition place, long ticket, FetchResponseData.PartitionData data, List<Pointer> pointers) {}

    /** {@code loaded} is empty after a failure. */
    record Ended(Wanted wanted, Optional<Relay.Loaded> loaded) {}

    /** {@code wake} runs when loads have ended. */
    StoreLoads(Supplier<Optional<Relay>> relay, Runnable wake) {
        this.relay = relay;
        this.wake = wake;
    }

    /** Whether the leader must send the records themselves. */
    boolean areDeclined() {
        return relay.get().filter(one -> !one.isUsable()).isPresent();
    }

    void add(Wanted one) {
        wanted.add(one);
    }

    /** Begins one load for all that was added, so that they share the requests. */
    void begin() {
        if (wanted.isEmpty()) {
            return;
        }
        List<Wanted> all = wanted;
        wanted = new ArrayList<>();
        var _ = relay.get()
                .orElseThrow(() -> new IllegalStateException("a leader has sent pointers to a node without a relay"))
                .load(all.stream().map(Wanted::pointers).toList())
                .whenComplete((loaded, failure) -> {
                    for (int index = 0; index < all.size(); index++) {
                        ended.add(new Ended(
                                all.get(index), failure == null ? Optional.of(loaded.get(index)) : Optional.empty()));
                    }
                    wake.run();
                });
    }

    boolean haveEnded() {
        return !ended.isEmpty();
    }

    /** Takes the loads that have ended. */
    void takeEnded(Consumer<Ended> taker) {
        for (Ended one = ended.poll(); one != null; one = ended.poll()) {
            taker.accept(one);
        }
    }
}

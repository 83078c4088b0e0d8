package io.ottla.actors.simulation.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** Idempotent producers on every node, and a coordinator on each leader that is slow to notice a new epoch. */
final class PlainProducers implements Workload {
    /** After the faults they write for so many ticks of all nodes. Idle partitions must become whole too. */
    private static final int TICKS_IN_PEACE = 300;

    private final List<IdempotentProducer> producers = new ArrayList<>();
    private final Map<Place, IdempotentProducer> newest = new HashMap<>();
    private final Map<Place, ReplicaAccess> coordinators = new HashMap<>();
    private Optional<SimulatedCluster> begun = Optional.empty();
    private long ticksLeft = Long.MAX_VALUE;

    private record Place(int node, int partition) {}

    @Override
    public int partitions() {
        return 2;
    }

    @Override
    public boolean switchesDurability() {
        return true;
    }

    @Override
    public boolean bringsAnOperator() {
        return true;
    }

    @Override
    public boolean bearsUncleanElections() {
        return true;
    }

    @Override
    public void begin(SimulatedCluster cluster) {
        begun = Optional.of(cluster);
    }

    @Override
    public void tick(int node) {
        if (begun.isEmpty() || ticksLeft-- <= 0) {
            return;
        }
        for (int partition = 0; partition < partitions(); partition++) {
            produce(begun.get(), new Place(node, partition));
            coordinate(begun.get(), new Place(node, partition));
        }
    }

    private void produce(SimulatedCluster cluster, Place place) {
        IdempotentProducer producer = newest.get(place);
        if (producer == null || producer.hasEnded()) {
            producer = new IdempotentProducer(cluster, producers.size() + 1L, place.node(), place.partition());
            producers.add(producer);
            newest.put(place, producer);
        }
        producer.tick();
    }

    /** Its records have the value 0, which is of no producer. */
    private void coordinate(SimulatedCluster cluster, Place place) {
        if (cluster.random().nextInt(8) == 0) {
            Optional.ofNullable(coordinators.remove(place)).ifPresent(before -> before.append(0, error -> {}));
            cluster.leadership(place.node(), place.partition()).ifPresent(now -> coordinators.put(place, now));
        }
    }

    @Override
    public void peace() {
        ticksLeft = TICKS_IN_PEACE;
    }

    @Override
    public void check() {
        SimulatedCluster cluster = begun.orElseThrow();
        Map<Long, List<Long>> stored = new HashMap<>();
        for (int partition = 0; partition < partitions(); partition++) {
            ReplicaAccess leader =
                    cluster.replica(cluster.leaderOf(partition), partition).orElseThrow();
            LongStream.range(0, leader.log().logEndOffset())
                    .map(leader::at)
                    .forEach(value -> stored.computeIfAbsent(value / IdempotentProducer.VALUES, id -> new ArrayList<>())
                            .add(value));
        }
        for (int index = 0; index < producers.size(); index++) {
            producers.get(index).check(stored.getOrDefault(index + 1L, List.of()));
        }
    }
}

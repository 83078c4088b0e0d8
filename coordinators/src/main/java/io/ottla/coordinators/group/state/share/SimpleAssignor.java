package io.ottla.coordinators.group.state.share;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * Assigns a share group's partitions. Topics with the same subscribers form a pool. In a pool, every partition has a member and every
 * member a partition, and the members' counts differ by at most one. Members keep what they had as far as that allows.
 */
final class SimpleAssignor {
    private SimpleAssignor() {}

    private record Partition(Uuid topic, int number) {}

    /** The target of every member. */
    static SortedMap<String, PartitionSet> assign(
            SortedMap<String, Set<Uuid>> wishes, PartitionSet assignable, Map<String, PartitionSet> before) {
        Map<List<String>, List<Partition>> pools = new LinkedHashMap<>();
        for (Uuid topic : assignable.topics()) {
            List<String> subscribers = wishes.entrySet().stream()
                    .filter(wish -> wish.getValue().contains(topic))
                    .map(Map.Entry::getKey)
                    .toList();
            List<Partition> pool = pools.computeIfAbsent(subscribers, _ -> new ArrayList<>());
            Arrays.stream(assignable.partitions(topic)).forEach(number -> pool.add(new Partition(topic, number)));
        }
        pools.remove(List.<String>of());
        SortedMap<String, PartitionSet> targets = new TreeMap<>();
        wishes.keySet().forEach(member -> targets.put(member, PartitionSet.EMPTY));
        pools.forEach((members, partitions) -> new Pool(members, partitions, before)
                .assign()
                .forEach((member, target) -> targets.merge(member, target, PartitionSet::plus)));
        return targets;
    }

    private static final class Pool {
        private final List<Seat> seats = new ArrayList<>();
        private final List<Partition> partitions;
        private final int[] holders;
        private final int sharing;

        Pool(List<String> members, List<Partition> partitions, Map<String, PartitionSet> before) {
            this.partitions = partitions;
            this.holders = new int[partitions.size()];
            this.sharing = (members.size() + partitions.size() - 1) / partitions.size();
            for (String member : members) {
                PartitionSet had = before.getOrDefault(member, PartitionSet.EMPTY);
                List<Integer> kept = IntStream.range(0, partitions.size())
                        .filter(index -> had.contains(
                                partitions.get(index).topic(),
                                partitions.get(index).number()))
                        .boxed()
                        .toList();
                seats.add(new Seat(member, kept, new BitSet()));
            }
            // The members that had most get the larger counts, so that fewest partitions move.
            seats.sort(Comparator.comparingInt(seat -> -seat.had().size()));
        }

        Map<String, PartitionSet> assign() {
            for (int rank = 0; rank < seats.size(); rank++) {
                keep(seats.get(rank), quota(rank));
            }
            TreeSet<Integer> leastHeld = new TreeSet<>(
                    Comparator.<Integer>comparingInt(index -> holders[index]).thenComparing(index -> index));
            IntStream.range(0, holders.length).forEach(leastHeld::add);
            Map<String, PartitionSet> targets = new HashMap<>();
            for (int rank = 0; rank < seats.size(); rank++) {
                targets.put(seats.get(rank).member(), fill(seats.get(rank).has(), quota(rank), leastHeld));
            }
            return targets;
        }

        private int quota(int rank) {
            int total = partitions.size() * sharing;
            return total / seats.size() + (rank < total % seats.size() ? 1 : 0);
        }

        private void keep(Seat seat, int quota) {
            int kept = 0;
            for (int index : seat.had()) {
                if (kept < quota && holders[index] < sharing) {
                    seat.has().set(index);
                    holders[index]++;
                    kept++;
                }
            }
        }

        private PartitionSet fill(BitSet has, int quota, Set<Integer> leastHeld) {
            for (int missing = quota - has.cardinality(); missing > 0; missing--) {
                int index = leastHeld.stream()
                        .filter(other -> !has.get(other))
                        .findFirst()
                        .orElseThrow();
                leastHeld.remove(index);
                holders[index]++;
                leastHeld.add(index);
                has.set(index);
            }
            PartitionSet.Builder target = new PartitionSet.Builder();
            has.stream()
                    .mapToObj(partitions::get)
                    .forEach(partition -> target.add(partition.topic(), partition.number()));
            return target.build();
        }
    }

    /** A member in a pool. The numbers are indexes into the pool's partitions. */
    private record Seat(String member, List<Integer> had, BitSet has) {}
}

package io.ottla.actors.partition.state;

import io.ottla.actors.metadata.PartitionImage;
import java.util.List;
import java.util.Set;
import java.util.function.IntToLongFunction;

/**
 * Decides whether a leader must assume that another has replaced it (safety rule M12).
 *
 * @param controllerSilenceMs the time since this node last heard from a controller
 * @param limitMs the time without contact after which the controller or a follower counts as unreachable
 * @param closed the brokers whose ports refuse connections; they cannot have become leader
 */
public record Isolation(int nodeId, long controllerSilenceMs, long limitMs, Set<Integer> closed) {
    /** Whether this node leads the partition, and hears none of the replicas that could have been elected in its place. */
    public boolean isolates(PartitionImage partition, IntToLongFunction followerSilenceMs) {
        if (partition.leader() != nodeId || controllerSilenceMs < limitMs) {
            return false;
        }
        List<Integer> rivals = rivals(partition);
        return !rivals.isEmpty() && rivals.stream().allMatch(id -> followerSilenceMs.applyAsLong(id) >= limitMs);
    }

    /** Whether another replica leads the partition, or could have been elected without this node hearing of it. */
    public boolean mayBeReplaced(PartitionImage partition, IntToLongFunction followerSilenceMs) {
        return partition.leader() != nodeId
                || (controllerSilenceMs >= limitMs
                        && rivals(partition).stream().anyMatch(id -> followerSilenceMs.applyAsLong(id) >= limitMs));
    }

    private List<Integer> rivals(PartitionImage partition) {
        return partition.isr().stream()
                .filter(id -> id != nodeId && !closed.contains(id))
                .toList();
    }
}

package io.ottla.actors.metadata;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One partition as the controller last decided it.
 *
 * @param partition its number
 * @param replicas the assigned brokers, preferred leader first; in a reassignment those to be removed stand behind its target
 * @param isr the brokers that are in sync; none of them is fenced
 * @param elr the brokers that left the ISR when it fell below min.insync.replicas and still hold everything committed
 *     (KIP-966). While there are any, the leader's high watermark must stand, because one of them may be elected
 * @param lastKnownLeader the last broker that led, while nobody leads; else {@link #NO_LEADER}
 * @param addingReplicas brokers being added by a reassignment
 * @param removingReplicas brokers being removed by a reassignment
 * @param leader the leading broker, or {@link #NO_LEADER}
 * @param leaderEpoch counts leaders
 * @param partitionEpoch counts changes; the token of compare-and-set (KIP-497)
 * @param emptied brokers whose copy was lost or damaged, or may lack its start since tiering was switched off, and that
 *     have not been in sync since: an unclean election takes them last
 * @param copies how many replicas an operator gave it, 0 for as many as its topic is to have
 * @param mover who began the reassignment under way; empty without one, and for one that began below level 3
 * @param pinned whether an operator placed it, so that the balancer leaves it alone (safety rule B4)
 * @param departed the replicas that have left the ISR, the last to leave first (safety rule M13). Replay derives it, so an image of an
 *     older version lacks it
 * @param uncleanEpoch the last leader epoch whose leader came from outside the ISR and the trusted ELR; 0 for none. Replay derives it too
 * @param crashed the members of the ELR that have crashed with a forced log. They lead only after a comparison of the logs (safety rule M13)
 */
public record PartitionImage(
        int partition,
        List<Integer> replicas,
        List<Integer> isr,
        List<Integer> elr,
        int lastKnownLeader,
        List<Integer> addingReplicas,
        List<Integer> removingReplicas,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> emptied,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int copies,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Mover> mover,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean pinned,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> departed,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int uncleanEpoch,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> crashed) {
    /** The leader of a partition that has none. */
    public static final int NO_LEADER = -1;

    public PartitionImage {
        replicas = List.copyOf(replicas);
        isr = List.copyOf(isr);
        elr = List.copyOf(elr);
        addingReplicas = List.copyOf(addingReplicas);
        removingReplicas = List.copyOf(removingReplicas);
        // Images of the first version lack it.
        emptied = List.copyOf(Objects.requireNonNullElse(emptied, List.of()));
        departed = List.copyOf(Objects.requireNonNullElse(departed, List.of()));
        crashed = List.copyOf(Objects.requireNonNullElse(crashed, List.of()));
    }

    /** A partition of which no copy was lost, and that has as many as its topic. */
    public PartitionImage(
            int partition,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> elr,
            int lastKnownLeader,
            List<Integer> addingReplicas,
            List<Integer> removingReplicas,
            int leader,
            int leaderEpoch,
            int partitionEpoch) {
        this(
                partition,
                replicas,
                isr,
                elr,
                lastKnownLeader,
                addingReplicas,
                removingReplicas,
                leader,
                leaderEpoch,
                partitionEpoch,
                List.of(),
                0,
                Optional.empty(),
                false,
                List.of(),
                0,
                List.of());
    }

    /** A partition as it is born: all replicas in sync, the first one leading in epoch 0. */
    public static PartitionImage created(int partition, List<Integer> replicas) {
        return new PartitionImage(
                partition, replicas, replicas, List.of(), NO_LEADER, List.of(), List.of(), replicas.get(0), 0, 0);
    }

    /** Whether somebody leads. */
    public boolean hasLeader() {
        return leader != NO_LEADER;
    }

    /** The members of the ELR that have not crashed. Each may lead at once. */
    public List<Integer> trustedElr() {
        return elr.stream().filter(id -> !crashed.contains(id)).toList();
    }

    /** Whether this broker's copy is lost or damaged and counts for nothing, while another leads. It may then be cut and copied again. */
    public boolean isToBeCopied(int broker) {
        return hasLeader() && emptied.contains(broker) && !elr.contains(broker);
    }

    /** Whether a reassignment is under way. */
    public boolean isReassigning() {
        return !addingReplicas.isEmpty() || !removingReplicas.isEmpty();
    }

    /** Whether this mover began the reassignment under way. */
    public boolean isMovedBy(Mover who) {
        return mover.orElse(null) == who;
    }

    /**
     * How many replicas must be in sync for acks=all, the leader included (safety rule C7).
     *
     * @param configured the topic's min.insync.replicas, or {@link ReplicaDefaults#UNSET}
     */
    public int minInSync(int configured) {
        return ReplicaDefaults.minInSync(configured, replicas.size() - addingReplicas.size());
    }

    /** This partition after a change: what the change does not name stays. */
    PartitionImage after(PartitionChange change) {
        List<Integer> adding = change.addingReplicas().orElse(addingReplicas);
        List<Integer> removing = change.removingReplicas().orElse(removingReplicas);
        return new PartitionImage(
                partition,
                change.replicas().orElse(replicas),
                change.isr(),
                change.elr().orElse(elr),
                change.lastKnownLeader().orElse(lastKnownLeader),
                adding,
                removing,
                change.leader(),
                leaderEpoch + (change.newLeaderEpoch() ? 1 : 0),
                partitionEpoch + 1,
                change.emptied().orElse(emptied),
                change.copies().orElse(copies),
                adding.isEmpty() && removing.isEmpty()
                        ? Optional.empty()
                        : change.mover().or(() -> mover),
                change.pinned().orElse(pinned),
                departedAfter(change),
                electsUncleanly(change) ? leaderEpoch + 1 : uncleanEpoch,
                change.crashed().orElse(crashed));
    }

    /** Such a leader is alone in the ISR. The new replica of a move may join the ISR and take the lead in one change. */
    private boolean electsUncleanly(PartitionChange change) {
        int next = change.leader();
        return next != NO_LEADER
                && !isr.contains(next)
                && !trustedElr().contains(next)
                && change.isr().size() == 1;
    }

    private List<Integer> departedAfter(PartitionChange change) {
        List<Integer> assigned = change.replicas().orElse(replicas);
        return change.isr().containsAll(assigned)
                ? List.of()
                : Stream.concat(isr.stream(), departed.stream())
                        .filter(id -> assigned.contains(id) && !change.isr().contains(id))
                        .toList();
    }

    PartitionImage skipLeaderEpochs(int count) {
        return new PartitionImage(
                partition,
                replicas,
                isr,
                elr,
                lastKnownLeader,
                addingReplicas,
                removingReplicas,
                leader,
                leaderEpoch + count,
                partitionEpoch + 1,
                emptied,
                copies,
                mover,
                pinned,
                departed,
                uncleanEpoch,
                crashed);
    }
}

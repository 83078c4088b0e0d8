package io.ottla.actors.controller.state.partition;

import io.ottla.actors.controller.LogHistory;
import io.ottla.actors.controller.state.partition.LeaderElection.Elected;
import io.ottla.actors.controller.state.partition.LeaderElection.Ground;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import io.ottla.actors.metadata.Mover;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.ReplicaDefaults;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.limits.level.Capability;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * Builds the next state of a partition. Callers record the cause of a change. {@link #change} derives the ISR, the
 * completion of a reassignment, the leader and the eligible replicas.
 *
 * <pre>
 *   cause -> fenced replicas leave the ISR -> election -> reassignment complete? -> election among the target -> ELR
 * </pre>
 */
public final class PartitionDraft {
    private final Uuid topicId;
    private final PartitionImage before;
    private final PartitionRules rules;
    private final BrokerStates brokers;

    /** The replicas that may have lost committed records. They leave both the ISR and the ELR. */
    private final Set<Integer> lackingRecords = new LinkedHashSet<>();

    /** The replicas that have crashed with a forced log since they were in sync. They may be in the ELR. */
    private final Set<Integer> crashed;

    /** The replicas whose log fails in this change. They are not elected. */
    private final Set<Integer> offline = new LinkedHashSet<>();

    /** The replicas whose log was lost, failed or damaged, and that have not been in the ISR since. An unclean election takes them last. */
    private final Set<Integer> emptied;

    private List<Integer> replicas;
    private List<Integer> adding;
    private List<Integer> removing;
    private List<Integer> isr;
    private int leader;
    private int lastKnownLeader;

    /** The partition's own replication factor; 0 if it has its topic's. */
    private int copies;

    private Optional<Mover> mover;
    private boolean pinned;
    private boolean elrCleared;
    private boolean preferred;
    private boolean unclean;

    /** If present, only these replicas may be elected. */
    private Optional<List<Integer>> leaders = Optional.empty();

    /** Whether the leader epoch rises even if the leader stays. */
    private boolean endsEpoch;

    /** Whether an operator has asked for an unclean election. It waits for no report, and considers replicas that are still being added. */
    private boolean asked;

    /** Whether this change has elected a leader uncleanly, which empties the ELR. */
    private boolean forced;

    /** The broker that {@link #servesAgain} has named, or {@link PartitionImage#NO_LEADER}. */
    private int returned = PartitionImage.NO_LEADER;

    /**
     * A draft without a cause yet.
     *
     * @param brokers the states of the brokers after the cause, such as a fencing
     */
    public PartitionDraft(Uuid topicId, PartitionImage before, PartitionRules rules, BrokerStates brokers) {
        this.topicId = topicId;
        this.before = before;
        this.rules = rules;
        this.brokers = brokers;
        replicas = before.replicas();
        adding = before.addingReplicas();
        removing = before.removingReplicas();
        isr = before.isr();
        leader = before.leader();
        lastKnownLeader = before.hasLeader() ? before.leader() : before.lastKnownLeader();
        unclean = rules.unclean();
        emptied = new LinkedHashSet<>(before.emptied());
        crashed = new LinkedHashSet<>(before.crashed());
        copies = before.copies();
        mover = before.mover();
        pinned = before.pinned();
    }

    /** The topic id and number of the partition. */
    public TopicPlace place() {
        return new TopicPlace(topicId, before.partition());
    }

    /** Sets the ISR that the leader proposes. */
    public PartitionDraft inSync(List<Integer> ids) {
        isr = List.copyOf(ids);
        return this;
    }

    /** Sets the assigned replicas. {@code toAdd} and {@code toRemove} are those among them that a reassignment adds and removes. */
    public PartitionDraft assigned(List<Integer> all, List<Integer> toAdd, List<Integer> toRemove) {
        replicas = List.copyOf(all);
        adding = List.copyOf(toAdd);
        removing = List.copyOf(toRemove);
        return this;
    }

    /** Sets the partition's own replication factor. */
    public PartitionDraft meantToHave(int replicasOfItsOwn) {
        copies = replicasOfItsOwn;
        return this;
    }

    /** Records the mover of the reassignment. */
    public PartitionDraft movedBy(Mover who) {
        mover = Optional.of(who);
        return this;
    }

    /** Pins the partition because an operator places it, or hands it back to the balancer. */
    public PartitionDraft pinned(boolean byOperator) {
        pinned = byOperator;
        return this;
    }

    /** This broker's replica may have lost committed records, as after a crash. It leaves the ISR and the ELR (safety rule M8). */
    public PartitionDraft mayLackRecords(int id) {
        lackingRecords.add(id);
        return this;
    }

    /**
     * This broker has crashed, but had forced each record before it counted for it. Its replica keeps its place in the ELR, and leads only
     * after a comparison of the logs (safety rule M13). A sole replica needs no such place.
     */
    public PartitionDraft crashedWithForcedLog(int id) {
        if (replicas.size() == 1 || !brokers.image().allows(Capability.DURABLE_ELIGIBILITY)) {
            return mayLackRecords(id);
        }
        crashed.add(id);
        return this;
    }

    /**
     * A broker returns without its log (safety rule R9). It is no longer the last known leader: as leader it would make the other replicas
     * truncate, or assign its offsets a second time. If it was, only an unclean election gives the partition a leader. Until the replica is
     * in the ISR again, an unclean election takes it last.
     */
    public PartitionDraft returnedWithoutLog(int id) {
        if (lastKnownLeader == id) {
            lastKnownLeader = PartitionImage.NO_LEADER;
        }
        emptied.add(id);
        return mayLackRecords(id);
    }

    /**
     * A broker returns with its log. If that log is the partition's only replica and was lost before, the broker becomes the last known
     * leader again. The log must be the original, because a node does not recreate a lost log while the partition has no leader.
     */
    public PartitionDraft returnedWithLog(int id) {
        if (lastKnownLeader == PartitionImage.NO_LEADER && replicas.equals(List.of(id))) {
            lastKnownLeader = id;
            emptied.remove(id);
        }
        return this;
    }

    /**
     * A broker returns with a log that was missing at its previous start. The replica no longer counts as emptied, but may lack records.
     *
     * <p>If the partition has no last known leader, this broker is taken to have lost that role when it came without its log. It becomes
     * the first replica, so that an unclean election prefers it.
     */
    public PartitionDraft foundLostLog(int id) {
        if (lastKnownLeader == id && replicas.size() > 1) {
            // The broker led last with another log, so the log that it has found is older than the followers' logs.
            return returnedWithoutLog(id);
        }
        emptied.remove(id);
        if (lastKnownLeader == PartitionImage.NO_LEADER) {
            List<Integer> order = new ArrayList<>(replicas);
            order.removeAll(List.of(id));
            order.add(0, id);
            replicas = List.copyOf(order);
        }
        return mayLackRecords(id);
    }

    /** The partition is new. Its replicas on inactive brokers have no log yet, so they count as emptied and leave the ISR and the ELR. */
    public PartitionDraft createdWithoutInactive() {
        replicas.stream().filter(id -> !brokers.isActive(id)).forEach(id -> {
            lackingRecords.add(id);
            emptied.add(id);
        });
        return this;
    }

    /** This broker's log has failed. The replica may not lead until the broker reopens the log or restarts. */
    public PartitionDraft offline(int id) {
        offline.add(id);
        emptied.add(id);
        return mayLackRecords(id);
    }

    /** One of these replicas of the ISR shall lead. */
    public PartitionDraft ledByOneOf(List<Integer> ids) {
        leaders = Optional.of(ids);
        return this;
    }

    /**
     * A damaged replica shall be copied again (safety rule R11). It leaves the ISR, and truncates its log before its first fetch in a new
     * leader epoch. That new epoch voids every pending proposal to take the replica back into the ISR.
     */
    public PartitionDraft mustCopyAgain(int id) {
        endsEpoch = true;
        emptied.add(id);
        return mayLackRecords(id);
    }

    /** A broker is unfenced, or has reopened a failed log. If it is the last known leader, its log no longer counts as failed. */
    public PartitionDraft servesAgain(int id) {
        returned = id;
        if (id == lastKnownLeader) {
            emptied.remove(id);
        }
        return this;
    }

    /**
     * Empties the ELR after a change of min.insync.replicas, because the high watermark may now advance without its members
     * (safety rule R2). A partition that stays without a leader keeps its ELR.
     */
    public PartitionDraft clearElr() {
        elrCleared = true;
        return this;
    }

    /** The preferred replica shall lead if it is in the ISR and active. */
    public PartitionDraft preferFirst() {
        preferred = true;
        return this;
    }

    /**
     * The preferred replica shall lead, with three exceptions (safety rules R11, M11, T16). Its log is damaged, its broker is stalled or
     * still resting after a stall, or its broker cannot use tiered storage while the current leader can.
     */
    public PartitionDraft preferFirstIfRested() {
        TiersImage tiers = brokers.image().tiers();
        int first = replicas.get(0);
        boolean losesStore = tiers.topic(topicId).enabled() && tiers.serves(leader) && !tiers.serves(first);
        return !losesStore && rules.stalls().mayLeadAgain(first, place()) ? preferFirst() : this;
    }

    /** A replica in sync whose broker can use tiered storage shall lead, if there is one (safety rule T16). */
    public PartitionDraft ledWithStore() {
        List<Integer> able = isr.stream()
                .filter(id -> mayLead(id)
                        && brokers.image().tiers().serves(id)
                        && rules.stalls().mayLeadAgain(id, place()))
                .toList();
        return able.isEmpty() ? this : ledByOneOf(able);
    }

    /**
     * The leader cannot begin to serve because it cannot use the store, so no follower can catch up (safety rule T16). Nothing changes
     * unless another replica can use the store. Then such a replica of the ISR takes over. If the leader is alone in the ISR and the ELR has
     * no trusted member, it leaves the ISR, so that an election compares the logs again.
     */
    public PartitionDraft leaderNeedsStore() {
        TiersImage tiers = brokers.image().tiers();
        if (tiers.serves(leader) || replicas.stream().noneMatch(id -> mayLead(id) && tiers.serves(id))) {
            return this;
        }
        return isr.size() == 1 && before.trustedElr().isEmpty() ? mayLackRecords(leader) : ledWithStore();
    }

    /**
     * Moves the leadership from a stalled replica to one that is not stalled (safety rule M11). Stalled replicas leave the ISR only if
     * min.insync.replicas others remain. Otherwise they stay as followers, because a slow disk may still keep up.
     */
    public PartitionDraft withoutStalled() {
        StallBook stalls = rules.stalls();
        List<Integer> serving = isr.stream()
                .filter(id -> brokers.isActive(id) && !stalls.isStalled(id, place()) && !stalls.givesWayOverLink(id))
                .toList();
        // Prefer brokers without any stall: a report names only some of a broker's stalled replicas at a time.
        List<Integer> well = serving.stream().anyMatch(stalls::isWell)
                ? serving.stream().filter(stalls::isWell).toList()
                : serving;
        if (well.isEmpty()) {
            return this;
        }
        boolean leaderGivesWay = stalls.givesWayOverLink(leader) || stalls.isStalled(leader, place());
        List<Integer> rest = isr.stream()
                .filter(id -> !stalls.isStalled(id, place()))
                .filter(id -> stalls.givesWayOverLink(leader) || !stalls.givesWayTo(id, leader))
                .toList();
        if (rest.size() >= minInSync()) {
            isr = rest;
        }
        List<Integer> reached =
                well.stream().filter(id -> !stalls.givesWayTo(leader, id)).toList();
        return leaderGivesWay ? ledByOneOf(reached.isEmpty() ? well : reached) : this;
    }

    private int minInSync() {
        return ReplicaDefaults.minInSync(rules.minInSync(), replicas.size() - adding.size());
    }

    /** An operator asks for an unclean election, and accepts that records may be lost. */
    public PartitionDraft uncleanly() {
        unclean = true;
        asked = true;
        return this;
    }

    /** The state after the change, empty if it is the same as before. */
    public Optional<PartitionChange> change() {
        isr = isr.stream()
                .filter(id -> replicas.contains(id)
                        && brokers.isUnfenced(id)
                        && !lackingRecords.contains(id)
                        && !offline.contains(id))
                .toList();
        do {
            elect();
        } while (completeReassignment());
        emptied.removeAll(isr);
        emptied.retainAll(replicas);
        return difference();
    }

    private void elect() {
        boolean leaderCanStay = isr.contains(leader);
        Optional<Elected> elected = new LeaderElection(
                        replicas,
                        isr,
                        elr().stream().filter(id -> !crashed.contains(id)).toList(),
                        leader,
                        formerLeader(),
                        incomplete(),
                        this::logs,
                        this::needsMissingStore)
                .elect(this::mayLead, preferred, unclean && !leaderCanStay, id -> asked || !adding.contains(id));
        if (elected.isPresent()) {
            Ground ground = elected.get().ground();
            leader = elected.get().leader();
            isr = ground == Ground.IN_SYNC
                    ? isr.stream().filter(brokers::isActive).toList()
                    : List.of(leader);
            forced |= ground == Ground.UNCLEAN;
        } else {
            // A leader in controlled shutdown keeps leading while no other replica can take over.
            leader = leaderCanStay ? leader : PartitionImage.NO_LEADER;
            isr = leaderCanStay ? List.of(leader) : List.of();
        }
    }

    private boolean needsMissingStore(int id, LogHistory log) {
        TiersImage tiers = brokers.image().tiers();
        TierPointer stored = tiers.topic(topicId).pointer(before.partition());
        return stored.hasRecords() && !tiers.serves(id) && !log.reaches(stored.end(), stored.lastEpoch());
    }

    /** The reported logs for the election. An operator's election does not wait for missing reports. */
    private LogComparison logs() {
        LogComparison known = rules.logs().of(place(), before, brokers, crashedElr());
        return asked ? known.atOnce() : known;
    }

    /** The last known leader for the election. There is none in the change in which the partition loses its leader. */
    private int formerLeader() {
        return before.hasLeader() ? PartitionImage.NO_LEADER : lastKnownLeader;
    }

    private Set<Integer> incomplete() {
        Set<Integer> result = new LinkedHashSet<>(emptied);
        result.addAll(adding);
        return result;
    }

    private boolean mayLead(int id) {
        return brokers.isActive(id)
                && !offline.contains(id)
                && !isStillOffline(id)
                && (leaders.isEmpty() || leaders.get().contains(id));
    }

    /** Whether this broker is the last known leader, has reported its log as failed, and has not reported a usable log since. */
    private boolean isStillOffline(int id) {
        boolean wasLast = !before.hasLeader() && before.lastKnownLeader() == id;
        return wasLast
                && before.emptied().contains(id)
                && returned != id
                && !logs().logs().containsKey(id);
    }

    /**
     * Completes the reassignment if all added replicas are in the ISR. If it removes replicas, all that stay must be in the ISR too.
     * Otherwise committed records would be left on fewer replicas than intended.
     *
     * @return whether the reassignment was completed now. It may have removed the leader, so another election must follow
     */
    private boolean completeReassignment() {
        List<Integer> target = new ArrayList<>(replicas);
        target.removeAll(removing);
        boolean underWay = !adding.isEmpty() || !removing.isEmpty();
        boolean complete = isr.containsAll(adding) && (removing.isEmpty() || isr.containsAll(target));
        if (underWay && complete) {
            replicas = List.copyOf(target);
            adding = List.of();
            removing = List.of();
            isr = isr.stream().filter(target::contains).toList();
            return true;
        }
        return false;
    }

    /**
     * The next ELR (KIP-966): the earlier members of the ISR and the ELR that are outside the new ISR and have lost no records. It is empty
     * unless the ISR is below min.insync.replicas, because only then does the high watermark stand still (safety rule R2).
     */
    private List<Integer> elr() {
        boolean nobodyRelied = forced || (elrCleared && leader != PartitionImage.NO_LEADER);
        if (nobodyRelied || isr.size() >= minInSync()) {
            return List.of();
        }
        Set<Integer> candidates = new LinkedHashSet<>(before.elr());
        candidates.addAll(before.isr());
        candidates.removeAll(lackingRecords);
        isr.forEach(candidates::remove);
        candidates.retainAll(replicas);
        return List.copyOf(candidates);
    }

    private List<Integer> crashedElr() {
        return crashed.isEmpty()
                ? List.of()
                : elr().stream().filter(crashed::contains).toList();
    }

    private Optional<PartitionChange> difference() {
        boolean newEpoch = endsEpoch || leader != before.leader() || !replicas.containsAll(before.replicas());
        PartitionChange change = new PartitionChange(
                topicId,
                before.partition(),
                leader,
                newEpoch,
                isr,
                changed(elr(), before.elr()),
                changed(
                        leader == PartitionImage.NO_LEADER ? lastKnownLeader : PartitionImage.NO_LEADER,
                        before.lastKnownLeader()),
                changed(replicas, before.replicas()),
                changed(adding, before.addingReplicas()),
                changed(removing, before.removingReplicas()),
                changed(List.copyOf(emptied), before.emptied()),
                changed(copies, before.copies()),
                mover.filter(who -> !before.isMovedBy(who) && !(adding.isEmpty() && removing.isEmpty())),
                changed(pinned, before.pinned()),
                changed(crashedElr(), before.crashed()));
        boolean same = !newEpoch
                && isr.equals(before.isr())
                && change.elr().isEmpty()
                && change.lastKnownLeader().isEmpty()
                && change.replicas().isEmpty()
                && change.addingReplicas().isEmpty()
                && change.removingReplicas().isEmpty()
                && change.emptied().isEmpty()
                && change.copies().isEmpty()
                && change.mover().isEmpty()
                && change.pinned().isEmpty()
                && change.crashed().isEmpty();
        return same ? Optional.empty() : Optional.of(change);
    }

    private static <T> Optional<T> changed(T now, T before) {
        return Objects.equals(now, before) ? Optional.empty() : Optional.of(now);
    }
}

package io.ottla.actors.controller.state.partition;

import io.ottla.actors.controller.LogHistory;
import io.ottla.actors.controller.state.partition.LeaderElection.Elected;
import io.ottla.actors.controller.state.partition.LeaderElection.Ground;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import io.ottla.actors.metadata.Mover;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.limits.Capability;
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
    private final Set<Integer> lackingRecords = new LinkedHashSet<>();
    private final Set<Integer> offline = new LinkedHashSet<>();
    private final Set<Integer> emptied;
    private List<Integer> replicas;
    private List<Integer> adding;
    private List<Integer> removing;
    private List<Integer> isr;
    private int leader;
    private int lastKnownLeader;
    private int copies;
    private Optional<Mover> mover;
    private boolean pinned;
    private boolean elrCleared;
    private boolean preferred;
    private boolean unclean;
    private Optional<List<Integer>> leaders = Optional.empty();
    private boolean endsEpoch;
    private boolean asked;
    private boolean forced;
    private int returned = PartitionImage.NO_LEADER;

    /**
     * A draft without a cause yet.
     *
     * @param brokers the brokers as they are after whatever happened to them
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
        copies = before.copies();
        mover = before.mover();
        pinned = before.pinned();
    }

    /** Which partition it is. */
    public TopicPlace place() {
        return new TopicPlace(topicId, before.partition());
    }

    /** The leader says who is in sync. */
    public PartitionDraft inSync(List<Integer> ids) {
        isr = List.copyOf(ids);
        return this;
    }

    /** The partition is assigned to these brokers, on the way to a target or not. */
    public PartitionDraft assigned(List<Integer> all, List<Integer> toAdd, List<Integer> toRemove) {
        replicas = List.copyOf(all);
        adding = List.copyOf(toAdd);
        removing = List.copyOf(toRemove);
        return this;
    }

    /** An operator gives the partition another number of replicas. Where older nodes would not read that, its topic gets it. */
    public PartitionDraft meantToHave(int replicasOfItsOwn) {
        copies = brokers.read(Capability.REPLICA_DETAILS) ? replicasOfItsOwn : 0;
        return this;
    }

    /** Names who begins the reassignment, where all nodes read that. */
    public PartitionDraft movedBy(Mover who) {
        mover = Optional.of(who).filter(unused -> brokers.read(Capability.BALANCER));
        return this;
    }

    /** An operator places the partition, or hands it back to the balancer. Older nodes would not read that. */
    public PartitionDraft pinned(boolean byOperator) {
        pinned = byOperator && brokers.read(Capability.BALANCER);
        return this;
    }

    /** A broker may hold less than it did: it is neither in sync nor eligible (safety rule M8). */
    public PartitionDraft mayLackRecords(int id) {
        lackingRecords.add(id);
        return this;
    }

    /**
     * A broker comes back without its log (safety rule R9). It does not lead because it was the last one to: it would cut the other
     * copies, or hand out its offsets again. An operator says who leads. Until it is in sync again, it is the last that an
     * unclean election takes.
     */
    public PartitionDraft returnedWithoutLog(int id) {
        if (lastKnownLeader == id) {
            lastKnownLeader = PartitionImage.NO_LEADER;
        }
        emptied.add(id);
        return mayLackRecords(id);
    }

    /**
     * A broker comes back with its log. If that is the only replica and was lost before, it may lead again: a node does not create
     * a lost log while the partition has no leader, so this is the original.
     */
    public PartitionDraft returnedWithLog(int id) {
        if (lastKnownLeader == PartitionImage.NO_LEADER && replicas.equals(List.of(id))) {
            lastKnownLeader = id;
            emptied.remove(id);
        }
        return this;
    }

    /**
     * A broker comes back with a log that was missing when it was started before: its copy is there again. Where the last leader is
     * not known because it came without its log, that was this one: it stands first for whoever asks for an unclean election.
     */
    public PartitionDraft foundLostLog(int id) {
        if (lastKnownLeader == id && replicas.size() > 1) {
            // It led last with another log, so this one is older than what the others copied.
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

    /** Brokers that are not there hold nothing of a partition that is new. */
    public PartitionDraft createdWithoutInactive() {
        replicas.stream().filter(id -> !brokers.isActive(id)).forEach(id -> {
            lackingRecords.add(id);
            emptied.add(id);
        });
        return this;
    }

    /** A replica cannot be read where it is: it may not lead until its broker reopens the log or restarts. */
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
     * A damaged replica shall be copied again (safety rule R11). It cuts its log before its first fetch in the new leader epoch, which
     * voids every proposal to take it back into the ISR.
     */
    public PartitionDraft mustCopyAgain(int id) {
        endsEpoch = true;
        emptied.add(id);
        return mayLackRecords(id);
    }

    /** A broker serves again. The last leader may read what it could not read before. */
    public PartitionDraft servesAgain(int id) {
        returned = id;
        if (id == lastKnownLeader) {
            emptied.remove(id);
        }
        return this;
    }

    /** min.insync.replicas was changed: who was eligible under the old number need not be (safety rule R2). */
    public PartitionDraft clearElr() {
        elrCleared = true;
        return this;
    }

    /** The first assigned replica shall lead if it can. */
    public PartitionDraft preferFirst() {
        preferred = true;
        return this;
    }

    /** The same, unless it is damaged, or its broker has been stalled lately or lacks the store (safety rules R11, M11, T16). */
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
     * The leader cannot begin to serve without the store, and so no follower can get in sync. If another replica can use the store,
     * the logs are compared again (safety rule T16).
     */
    public PartitionDraft leaderNeedsStore() {
        TiersImage tiers = brokers.image().tiers();
        if (tiers.serves(leader) || replicas.stream().noneMatch(id -> mayLead(id) && tiers.serves(id))) {
            return this;
        }
        return isr.size() == 1 && before.elr().isEmpty() ? mayLackRecords(leader) : ledWithStore();
    }

    /**
     * A replica that is well takes the leadership from a stalled one (safety rule M11). Stalled replicas leave the ISR only if the rest has
     * min.insync.replicas. Otherwise they stay as followers, because a slow disk may still keep up.
     */
    public PartitionDraft withoutStalled() {
        StallBook stalls = rules.stalls();
        List<Integer> serving = isr.stream()
                .filter(id -> brokers.isActive(id) && !stalls.isStalled(id, place()) && !stalls.givesWayOverLink(id))
                .toList();
        // A broker names only some of its stalled replicas at a time.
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
        return PartitionImage.minInSync(rules.minInSync(), replicas.size() - adding.size());
    }

    /** An operator accepts that records are lost. */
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
        if (!brokers.read(Capability.REPLICA_DETAILS)) {
            rememberByOrder();
        }
        return difference();
    }

    /**
     * Where older nodes would not read whose copy was lost, the order of the replicas says it, as soon as one more failure can
     * lead to an unclean election. The preferred leader is another one then.
     */
    private void rememberByOrder() {
        if (isr.size() < 2 && !emptied.isEmpty()) {
            List<Integer> order = new ArrayList<>(replicas);
            order.removeAll(emptied);
            replicas.stream().filter(emptied::contains).forEach(order::add);
            replicas = List.copyOf(order);
        }
        emptied.clear();
    }

    private void elect() {
        boolean leaderCanStay = isr.contains(leader);
        Optional<Elected> elected = new LeaderElection(
                        replicas, isr, elr(), leader, formerLeader(), incomplete(), this::logs, this::needsMissingStore)
                .elect(this::mayLead, preferred, unclean && !leaderCanStay, id -> asked || !adding.contains(id));
        if (elected.isPresent()) {
            Ground ground = elected.get().ground();
            leader = elected.get().leader();
            isr = ground == Ground.IN_SYNC
                    ? isr.stream().filter(brokers::isActive).toList()
                    : List.of(leader);
            forced |= ground == Ground.UNCLEAN;
        } else {
            // A leader that is about to leave leads on while nobody can follow it.
            leader = leaderCanStay ? leader : PartitionImage.NO_LEADER;
            isr = leaderCanStay ? List.of(leader) : List.of();
        }
    }

    private boolean needsMissingStore(int id, LogHistory log) {
        TiersImage tiers = brokers.image().tiers();
        TierPointer stored = tiers.topic(topicId).pointer(before.partition());
        return stored.hasRecords() && !tiers.serves(id) && !log.reaches(stored.end(), stored.lastEpoch());
    }

    /** An operator's election does not wait for reports. */
    private LogComparison logs() {
        LogComparison known = rules.logs().of(place(), before, brokers);
        return asked ? known.atOnce() : known;
    }

    /** Who led before there was no leader; while there was one until now, it may yet be missing. */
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

    /**
     * Whether the last leader has said that it cannot read its log, and has not reported the log since. Level 1 does not store that. There it
     * shows in that the last leader lives, and yet the last look at the partition elected nobody.
     */
    private boolean isStillOffline(int id) {
        boolean wasLast = !before.hasLeader() && before.lastKnownLeader() == id;
        boolean failed = brokers.read(Capability.REPLICA_DETAILS)
                ? before.emptied().contains(id)
                : before.elr().isEmpty();
        return wasLast && failed && returned != id && !logs().logs().containsKey(id);
    }

    /**
     * A reassignment is complete when what it adds is in sync; before it takes a replica away, all that stay must be, so that
     * nothing committed stands on less than it is meant to.
     *
     * @return whether it is complete now: the leader may have been taken away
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
     * Who is not in sync but holds everything committed (KIP-966): whoever was in sync or eligible before, as long as so few
     * are in sync that the high watermark stands (safety rule R2).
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
                changed(pinned, before.pinned()));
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
                && change.pinned().isEmpty();
        return same ? Optional.empty() : Optional.of(change);
    }

    private static <T> Optional<T> changed(T now, T before) {
        return Objects.equals(now, before) ? Optional.empty() : Optional.of(now);
    }
}

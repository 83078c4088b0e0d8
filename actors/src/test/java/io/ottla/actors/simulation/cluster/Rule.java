package io.ottla.actors.simulation.cluster;

/** The rules of safety that a simulated cluster can be told to break, to see that the invariants notice. */
enum Rule {
    /** R1: acks=all is answered when every replica in sync has the record. */
    ACKNOWLEDGE_ONCE_COMMITTED(Invariant.ACKNOWLEDGED_IS_KEPT),
    /** R1: a follower counts only by a fetch of this leader epoch whose last record agrees with the leader's log. */
    COMPARE_EPOCHS(Invariant.SHOWN_IS_THE_SAME_EVERYWHERE),
    /** R1: a follower cuts what differs from the leader's log, and no more. */
    CUT_WHAT_DIFFERS(Invariant.NOTHING_COMMITTED_IS_CUT),
    /** R1: a replica that is proposed counts from that moment. */
    COUNT_THE_PROPOSED(Invariant.ACKNOWLEDGED_IS_KEPT),
    /** R1, KIP-903: who is in sync is the process that the leader has heard from. */
    NAME_THE_PROCESS(Invariant.ACKNOWLEDGED_IS_KEPT),
    /** R2: the watermark stands while too few are in sync. */
    STAND_WHILE_TOO_FEW_ARE_IN_SYNC(Invariant.WATERMARK_STANDS_WHILE_TOO_FEW_ARE_IN_SYNC),
    /** R2: nobody leads but whom the controller has elected. */
    LEAD_WHEN_ELECTED(Invariant.ONE_LEADER_IN_AN_EPOCH),
    /** R2, KIP-966: nobody leads who may lack what is committed. */
    ELECT_CLEAN_REPLICAS(Invariant.ACKNOWLEDGED_IS_KEPT),
    /** R3: a new leader starts with the watermark that it knew. */
    START_WITH_THE_KNOWN_WATERMARK(Invariant.COMMITTED_IS_KEPT),
    /** R5: with flush.messages=1 a leader counts its own log as far as its disk has it. */
    COUNT_WHAT_THE_DISK_HAS(Invariant.ACKNOWLEDGED_IS_KEPT),
    /** R5: with flush.messages=1 a follower fetches on when its disk has what it was sent. */
    FETCH_ONCE_FORCED(Invariant.ACKNOWLEDGED_IS_KEPT),
    /** R12: a follower knows that an election was unclean, because its own watermark lags. */
    TELL_OF_UNCLEAN_ELECTIONS(Invariant.CUT_IS_SET_ASIDE),
    /** R11: tombstones stay while a replica is out of sync. */
    KEEP_DELETIONS(Invariant.TABLE_IS_KEPT),
    /** G1: a coordinator's batch names the leader epoch that it was decided in. */
    NAME_THE_EPOCH(Invariant.REFUSED_IS_NOT_WRITTEN),
    /** R3: a producer that sends batches again numbers them. */
    NUMBER_THE_BATCHES(Invariant.PRODUCERS_KEEP_THEIR_ORDER),
    /** KIP-497: an ISR is changed only on the state that the proposer has seen. */
    COMPARE_AND_SET(Invariant.ACKNOWLEDGED_IS_KEPT),
    /** KIP-841: who is fenced is in sync nowhere. */
    REFUSE_THE_FENCED(Invariant.METADATA_MAKES_SENSE),
    /** KIP-497: another leader leads in another epoch. */
    COUNT_LEADERS(Invariant.EPOCHS_GO_UP),
    /** R6: a move takes a replica away when all that stay are in sync. */
    ADD_BEFORE_REMOVING(Invariant.HEALING_DROPS_NOBODY_NEEDED),
    /** M2: a controller that begins, or stood still, gives every broker a fresh interval. Downing is not simulated. */
    FRESH_INTERVAL(Invariant.FENCED_FOR_ITS_OWN_SILENCE),
    /** M7: who knows that it is fenced stops leading. */
    STOP_WHEN_FENCED(Invariant.FENCED_LEADS_NOTHING),
    /** M8: a broker that did not shut down cleanly is in sync nowhere. */
    FORGET_UNCLEAN_BROKERS(Invariant.ACKNOWLEDGED_IS_KEPT),
    /** M13: where no replica is known to be complete, the logs are compared. */
    COMPARE_LOGS(Invariant.MOST_COMPLETE_LOG_LEADS),
    /** M13: a topic stays durable on a node until that node's disk says that it is not. */
    LIST_BEFORE_RELAXING(Invariant.ACKNOWLEDGED_IS_KEPT),
    /** M13: a topic that has become durable counts as forced once its older records are. */
    FORCE_BEFORE_UNLISTING(Invariant.ACKNOWLEDGED_IS_KEPT),
    /** M13: a node that registers says which logs it has forced. */
    TELL_OF_FORCED_LOGS(Invariant.ALL_IS_WELL_AGAIN),
    /** C1: whoever was superseded as the controller commits nothing more. */
    ONE_WRITER(Invariant.EPOCHS_GO_UP),
    /** C3, C5: what is older than what is known is ignored. */
    IGNORE_OLDER_METADATA(Invariant.IMAGES_ADVANCE),
    /** A leader whose proposal got no answer proposes again. */
    PROPOSE_AGAIN(Invariant.ALL_IS_WELL_AGAIN);

    private final Invariant noticedBy;

    Rule(Invariant noticedBy) {
        this.noticedBy = noticedBy;
    }

    /** One of the invariants that do not hold without it. */
    Invariant noticedBy() {
        return noticedBy;
    }
}

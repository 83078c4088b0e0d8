package io.ottla.actors.simulation.cluster;

/** What must hold in a cluster at every step, whatever happens. Behind each stands the rule of safety that it is for. */
enum Invariant {
    /** R2: a partition has at most one leader in an epoch. */
    ONE_LEADER_IN_AN_EPOCH,
    /** R3: what was below a watermark at one replica is the same at every other. */
    SHOWN_IS_THE_SAME_EVERYWHERE,
    /** R1, R3: whoever is in sync or eligible has everything that was ever below a watermark, so a reader's position stays valid. */
    COMMITTED_IS_KEPT,
    /** R1, M8: whoever is in sync or eligible has everything that a producer was told is stored. */
    ACKNOWLEDGED_IS_KEPT,
    /** R11, R12: whoever is in sync or eligible has the last committed record of each key, and no deleted key. No log starts too late. */
    TABLE_IS_KEPT,
    /** R1: no replica cuts its log below its own watermark. */
    NOTHING_COMMITTED_IS_CUT,
    /** R12: after an election that has lost committed records, a replica that cuts them keeps them in a stray log. */
    CUT_IS_SET_ASIDE,
    /** R2: a leader's watermark moves only while enough are in sync and nobody else is eligible. */
    WATERMARK_STANDS_WHILE_TOO_FEW_ARE_IN_SYNC,
    /** R7, R10, G1, L1: a leader writes no batch that too few replicas would get, of another epoch, to a read-only topic, or during a hand-over. */
    REFUSED_IS_NOT_WRITTEN,
    /** R3: the log has the batches of an idempotent producer once each and in order, however often they were refused or sent. */
    PRODUCERS_KEEP_THEIR_ORDER,
    /** R2, KIP-841: the leader is in sync, who is in sync is assigned and not fenced. */
    METADATA_MAKES_SENSE,
    /** R2, KIP-497: another leader has a higher epoch, another state a higher partition epoch. */
    EPOCHS_GO_UP,
    /** C3, C5: a process listens to no lower controller epoch, and its metadata never goes back. */
    IMAGES_ADVANCE,
    /** M2: a broker is fenced for its own silence alone, in time in which the controller ran. */
    FENCED_FOR_ITS_OWN_SILENCE,
    /** M7: a node that hears that it is fenced leads nothing. */
    FENCED_LEADS_NOTHING,
    /** M13: a leader among crashed replicas has all that the last leader has, and all that is committed if one that contains that has. */
    MOST_COMPLETE_LOG_LEADS,
    /** R6: without an operator's word a partition never has fewer copies in sync because of a move. */
    HEALING_DROPS_NOBODY_NEEDED,
    /** After the faults every partition is whole again. */
    ALL_IS_WELL_AGAIN
}

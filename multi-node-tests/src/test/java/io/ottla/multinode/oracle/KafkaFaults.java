package io.ottla.multinode.oracle;

/**
 * Faults of Kafka Streams 4.3.1 that make its results wrong or dependent on timing, so that it is no reference there. The code that
 * avoids one names it.
 */
enum KafkaFaults {
    /**
     * With {@code onWindowClose()}, a window can expire from the store before it is emitted. Such stores get an endless retention,
     * and emit after each record instead of once a second.
     */
    EXPIRED_BEFORE_EMITTED,
    /** A late record finds expired sessions and sliding windows while they are cached. Such stores get an endless retention. */
    EXPIRED_BUT_CACHED,
    /** Suppression emits a session or sliding window 1 ms before it closes, and again after a late record. It gets none. */
    SUPPRESSED_TOO_EARLY,
    /** A second record at the instant of a session of one record is forwarded without the old value, which is never subtracted. */
    SESSION_OF_ONE_INSTANT,
    /**
     * A left or outer stream join emits a record without a partner at once if stream time has passed its window, even within the
     * grace period. Such joins get windows that are longer than a phase.
     */
    UNMATCHED_WITHIN_GRACE,
    /**
     * A new left sliding window is forwarded with the aggregate of its neighbour as its old value, which a regrouping subtracts.
     * Ottla's library does the same. Only time windows are regrouped.
     */
    OLD_VALUE_OF_NEW_WINDOW,
    /**
     * An aggregate without a cache forwards its initial value as the old value of a new key, which a regrouping subtracts. A count
     * can so become negative. That value gets no group.
     */
    INITIAL_AS_OLD_VALUE,
    /** A sliding aggregate loses records when its cache is small. Kafka's library gets a large one for it, and Ottla's does not. */
    SLIDING_WITH_SMALL_CACHE,
    /**
     * A join with a grace period logs that a record has left its buffer while the result may still be in a cache. A kill under at
     * least once then loses it, which Ottla's library does not. The self-check leaves out the seeds that have such a join.
     */
    RELEASED_INTO_A_CACHE,
    /** Operators forget their stream time when their task moves, and accept late records until it has advanced again. */
    FORGOTTEN_STREAM_TIME,
    /**
     * An inner foreign-key join keeps an old result if the answer to a change is dropped as stale, and the next change finds no
     * partner.
     */
    STALE_FOREIGN_KEY,
    /** A table join reads cached rows that have not been forwarded, and so can keep a result of rows that are deleted. */
    CACHED_JOIN,
    /** A left stream-table join with a grace period throws at a null key, so it gets none. */
    NULL_KEY_WITH_GRACE,
    /**
     * Restoring the buffer of a stream-table join with a grace period garbles its keys, so records stay in it or leave too early.
     * Scripts that swap to Kafka's library get no such join, and the self-check leaves out the seeds that have one.
     */
    GARBLED_GRACE_BUFFER,
    /**
     * The repartition topics of a cogroup, and those of a join with its result, do not get the partition count of their partners.
     * Records then miss their state. Ottla's library gives them that count, so neither takes over such an application from the
     * other. Cogroups occur only where all inputs have the same count.
     */
    COGROUP_NOT_COPARTITIONED,
    /**
     * An optimized application never starts if a table's input has fewer partitions than another input of its task, because a task
     * waits for a partition that does not exist. Under the optimizer, only plain inputs are merged with unequal counts.
     */
    MISSING_CHANGELOG_PARTITION,
    /** Two unnamed repartition topics of a cogroup get the same name, and the topology is refused. The second gets a name. */
    COGROUP_NAMES_COLLIDE,
    /**
     * A key that left a suppression buffer and returned between two commits is restored with its first time, and leaves too early.
     * Scripts with a swap get no {@code untilTimeLimit}, and the self-check leaves out the seeds that have one.
     */
    STALE_BUFFER_TIME,
    /**
     * The dead letter of an unreadable record can be committed without that record's offset, so the next owner writes it again, even
     * under exactly once. Such a repeat is not compared.
     */
    DEAD_LETTER_BEFORE_ITS_OFFSET,
    /** A table that is restored from its input takes unreadable records into its store. Such inputs have none. */
    RAW_RESTORE,
    /**
     * Under at least once, a fenced instance overwrites newer state in the changelog with the records that it still holds. So it
     * is paused between two phases, and gets no record until it has rejoined.
     */
    ZOMBIE_WRITES
}

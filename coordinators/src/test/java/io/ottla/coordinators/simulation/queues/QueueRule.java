package io.ottla.coordinators.simulation.queues;

/** The invariants of a share partition. The simulation can break each, to see that the checks notice. */
enum QueueRule {
    /** Q1: within one leader epoch, no record is held by two members. */
    ONE_HOLDER,
    /** Q2: an acknowledgement is answered when it is stored. */
    ANSWER_WHEN_STORED,
    /** Q2: the coordinator fences a former leader. */
    FENCE_LEADERS,
    /** Q3: a lock ends, so that every record is in the end acknowledged or archived. */
    LOCKS_END,
    /** Q4: a failed record is archived when its dead letter is committed. */
    LETTER_FIRST,
    /** Q5: a lease is granted when it is stored. */
    STORE_LEASES,
    /** Q7: a letter that is handled stays so. */
    REMEMBER_LETTERS,
    /** G7: a record waits for the earlier ones of its key. */
    READ_KEYS
}

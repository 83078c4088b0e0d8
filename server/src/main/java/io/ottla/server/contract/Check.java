package io.ottla.server.contract;

import io.ottla.protocol.api.records.Contracts;
import io.ottla.protocol.api.records.Contracts.Verdict;

/** The check of one batch. It works in slices, between which other producers get the thread. One thread at a time. */
interface Check extends AutoCloseable {
    /** What a slice has come to. */
    enum Step {
        /** There is a verdict. */
        DONE,
        /** The slice is used up. */
        PAUSED,
        /** A record may be wrong only because the node has not read the newest registrations. */
        NEEDS_REGISTRY
    }

    Contracts.Batch batch();

    /** Whether a wrong record is refused, and not only counted. */
    boolean refuses();

    long arrivedMs();

    long deadlineMs();

    /** Whether a record has needed more than a brief check. */
    boolean isSlow();

    /** Works for one slice, or for one record if that takes longer. */
    Step advance();

    /** The node has read all that was registered before the batch came. */
    void caughtUp();

    /** The node cannot tell now. */
    Step giveUp(String why);

    /** The verdict, after {@link Step#DONE}. */
    Verdict verdict();

    @Override
    void close();
}

package io.ottla.actors.partition;

import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.FetchTrouble;
import org.jspecify.annotations.Nullable;

/**
 * A follower's handle on the fetch stream to its leader's node. Responses arrive as {@link Partition.FromLeader}. After
 * records or an error, nothing more arrives until the follower requests its next offset.
 *
 * <p>Usable from any thread.
 */
public interface LeaderFeed {
    /** A feed that brings nothing. */
    LeaderFeed NONE = new LeaderFeed() {
        @Override
        public void fetch(FetchFrom from) {
            // Nobody to fetch from.
        }

        @Override
        public void fetchLater(FetchFrom from) {
            // Nobody to fetch from.
        }

        @Override
        public void waitForDisk() {
            // Nobody waits for this replica.
        }

        @Override
        public void close() {
            // Nothing to give up.
        }
    };

    /**
     * Reports that the follower has taken the next answer from its mailbox. While an answer with records is still in the mailbox, the feed
     * keeps its buffer and ignores every call except {@link #close}.
     *
     * @return false if the feed has taken the buffer back during a stall. The follower must not read the answer, and fetches again
     */
    default boolean answerReceived() {
        return true;
    }

    /** Fetches from here on; also tells the leader how far this replica is. */
    void fetch(FetchFrom from);

    /** The same after a pause: what came before could not be used. */
    void fetchLater(FetchFrom from);

    /** What came before is appended, but this replica's disk takes its time: the other followers of the node need not wait. */
    void waitForDisk();

    /** Why fetches by this feed do not succeed; null while they do. Takes no lock. */
    default @Nullable FetchTrouble trouble() {
        return null;
    }

    /** Fetches no more. What was fetched before may still arrive; its records must not be looked at any more. */
    void close();
}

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
            // There is no leader.
        }

        @Override
        public void fetchLater(FetchFrom from) {
            // There is no leader.
        }

        @Override
        public void waitForDisk() {
            // No stream waits for this replica.
        }

        @Override
        public void close() {
            // Nothing to close.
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

    /** Fetches from this position, which also acknowledges all lower offsets to the leader. */
    void fetch(FetchFrom from);

    /** Fetches from this position after a pause, because the last response was unusable. */
    void fetchLater(FetchFrom from);

    /** Reports that the last response is appended, but the next fetch waits for an fsync. The node's other followers need not wait for it. */
    void waitForDisk();

    /** Why fetches by this feed do not succeed; null while they do. Takes no lock. */
    default @Nullable FetchTrouble trouble() {
        return null;
    }

    /** Stops fetching. An earlier response may still arrive, but its records must not be read. */
    void close();
}

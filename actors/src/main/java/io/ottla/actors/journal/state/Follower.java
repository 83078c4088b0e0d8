package io.ottla.actors.journal.state;

/** The writer's replication state for one voter or learner. At most one append to it is awaited. */
final class Follower {
    private VoterAt at;
    private long nextIndex;
    private long matched;
    private long matchedRound;
    private long sentRound;
    private long answeredRound;
    private long sentAtMs;
    private long travelMs;
    private boolean waiting;
    private long matchedAtLook = -1;
    private long movedAtMs;

    Follower(VoterAt at, long nextIndex) {
        this.at = at;
        this.nextIndex = nextIndex;
    }

    VoterAt at() {
        return at;
    }

    void movedTo(VoterAt voter) {
        at = voter;
    }

    /** The first entry to send. */
    long nextIndex() {
        return nextIndex;
    }

    /** The newest entry known to be the same there. */
    long matched() {
        return matched;
    }

    /** The newest of the writer's messages that it has answered. */
    long answeredRound() {
        return answeredRound;
    }

    boolean isWaiting() {
        return waiting;
    }

    long sentAtMs() {
        return sentAtMs;
    }

    /** How long the newest message may be on its way, which is much when it is large. */
    long travelMs() {
        return travelMs;
    }

    void sent(long round, long nowMs, long mayTravelMs) {
        sentRound = round;
        sentAtMs = nowMs;
        travelMs = mayTravelMs;
        waiting = true;
    }

    void sentIdle(long nowMs) {
        sentAtMs = nowMs;
    }

    void appended(VoterReply.Appended reply) {
        answered(reply.round());
        if (reply.round() > matchedRound) {
            matchedRound = reply.round();
            matched = Math.max(matched, reply.matched());
        }
        if (!waiting) {
            nextIndex = matched + 1;
        }
    }

    /** A voter whose folder has come back from a snapshot lacks what it once had, and gets it again. */
    void mismatched(VoterReply.Mismatch reply) {
        boolean newest = waiting && reply.round() == sentRound;
        if (reply.tryAfter() < matched) {
            if (reply.round() <= matchedRound) {
                return;
            }
            matchedRound = reply.round();
            matched = 0;
            nextIndex = reply.tryAfter() + 1;
        }
        answered(reply.round());
        if (newest) {
            nextIndex = Math.max(matched + 1, Math.min(nextIndex - 1, reply.tryAfter() + 1));
        }
    }

    /** For how long it has lacked a committed entry and stored none. The writer asks at intervals. */
    long stuckMs(long commitIndex, long nowMs) {
        if (matched >= commitIndex || matched != matchedAtLook) {
            matchedAtLook = matched;
            movedAtMs = nowMs;
        }
        return nowMs - movedAtMs;
    }

    private void answered(long round) {
        answeredRound = Math.max(answeredRound, round);
        if (round == sentRound) {
            waiting = false;
        }
    }
}

package io.ottla.actors.membership.state;

/**
 * Decides when a member that the voters miss is downed (safety rule M10). Fencing has moved its leaderships long before. Downing
 * restarts the node, so it waits until something depends on it.
 *
 * @param silenceMs the silence after which a broker is fenced
 */
public record DowningPatience(long silenceMs) {
    /** The failure detector reports a member after the silence, and no sooner than this. A case is that much older than it looks. */
    static final long DETECTED_AFTER_MS = 1_500;

    /** A starting node loads much code, and is the first to fall silent on a busy machine. */
    private static final int STARTING_FACTOR = 7;

    /** What waits for a silent member, with the multiple of the silence that is borne then. */
    public enum Waiting {
        /** It runs the controller. */
        CONTROLLER(1, "it runs the controller"),
        /** The controller's node leaves or was downed, and Akka moves the controller only when all members have seen that. */
        NEXT_CONTROLLER(2, "the controller cannot move while it is a member"),
        /** Another node joins or leaves. */
        OTHER_NODE(7, "another node waits to join or leave"),
        /** Nothing does. */
        NOTHING(20, "it has been silent for too long");

        private final int factor;
        private final String why;

        Waiting(int factor, String why) {
            this.factor = factor;
            this.why = why;
        }

        /** Why the member is downed, for the log. */
        public String why() {
            return why;
        }
    }

    /**
     * Whether the member has been silent for long enough. One whose ports are closed is downed at once, without asking here.
     *
     * @param missedForMs since the failure detector reported it
     * @param starting whether it has not served yet
     */
    public boolean isOver(long missedForMs, Waiting waiting, boolean starting) {
        long factor =
                starting ? Math.min((long) waiting.factor * STARTING_FACTOR, Waiting.NOTHING.factor) : waiting.factor;
        return missedForMs + Math.max(silenceMs, DETECTED_AFTER_MS) >= factor * silenceMs;
    }
}

package io.ottla.balance;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The balancer's plan and progress, for people. The names of the components are the contract of {@code ottla cluster balance --json}.
 *
 * @param mode {@code off}, {@code plan} or {@code auto}
 * @param executing whether the plan runs once because an operator asked for it
 * @param draining the directories that are being emptied, each as {@code BROKER:PATH}
 * @param paused why moves do not start; null if nothing holds them back
 * @param bytesRemaining of the planned and the running moves
 * @param secondsRemaining how long the throttle makes them take
 * @param unmet the goals that the plan does not reach
 * @param moves the running moves and the first planned ones, at most {@link #MAX_MOVES}
 */
public record BalanceStatus(
        String mode,
        boolean executing,
        List<String> draining,
        @Nullable Pause paused,
        int plannedMoves,
        int runningMoves,
        long bytesRemaining,
        long secondsRemaining,
        int pinnedPartitions,
        List<Unmet> unmet,
        List<BrokerShare> brokers,
        List<Move> moves,
        List<Decommission> decommissions) {
    /** So many moves fit one message, also with the longest topic names. */
    public static final int MAX_MOVES = 200;

    /** Whether the balancer is in this mode. */
    public boolean isIn(BalanceMode asked) {
        return mode.equals(asked.label());
    }

    /**
     * How the decommission of a broker stands.
     *
     * @param state {@code moving}, {@code stuck} or {@code empty}
     * @param replicas how many the broker still has
     * @param bytes what is left to copy of them
     * @param votes whether it is still a voter
     * @param message what holds it up, and what an operator can do; empty if there is nothing to do
     */
    public record Decommission(int broker, String state, int replicas, long bytes, boolean votes, String message) {
        /** Replicas or the vote are on their way. */
        public static final String MOVING = "moving";

        /** Nothing more can move until the cluster changes. */
        public static final String STUCK = "stuck";

        /** The broker has no replica and no vote. */
        public static final String EMPTY = "empty";
    }

    /** Why moves wait; {@code reason} is the label of the metric. */
    public record Pause(String reason, String message) {}

    /** A goal that no allowed move reaches, and why. */
    public record Unmet(String goal, String message) {}

    /**
     * What a broker has now and after the plan.
     *
     * @param leaders the partitions whose first replica it has
     * @param diskPercent of its fullest directory; null without a report
     */
    public record BrokerShare(
            int id,
            @Nullable String rack,
            int replicas,
            int replicasAfter,
            int leaders,
            int leadersAfter,
            @Nullable Integer diskPercent) {}

    /**
     * One move.
     *
     * @param kind {@code replica}, {@code directory} or {@code leader}
     * @param from a broker's id, followed by a colon and a path for a move between directories
     * @param bytes what is left to copy
     */
    public record Move(
            String topic,
            int partition,
            String kind,
            String goal,
            String from,
            String to,
            long bytes,
            boolean running,
            String reason) {}
}

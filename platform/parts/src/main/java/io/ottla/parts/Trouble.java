package io.ottla.parts;

import org.jspecify.annotations.Nullable;

/**
 * Something that needs an operator, as the node that runs it sees it. Nodes exchange it as JSON.
 *
 * @param kind one of the constants; a newer node may send others
 * @param name the connector, flow, link, application, group, topic or part
 * @param reason why, made one line of at most 500 characters
 * @param sinceMs when it began in epoch milliseconds, if that is known
 */
public record Trouble(
        String kind, String name, String reason, @Nullable Long sinceMs) {
    /** A connector has failed or is stalled. */
    public static final String CONNECTOR = "connector";
    /** A flow has a problem or is stalled. */
    public static final String FLOW = "flow";
    /** A link has a problem or is stalled. */
    public static final String LINK = "link";
    /** An instance of a stream application does not process. */
    public static final String APPLICATION = "application";
    /** A group's lag only grows. */
    public static final String LAG = "lag";
    /** A queue has old jobs and no worker. The name is its group. */
    public static final String QUEUE = "queue";
    /** A queue has dead letters that are neither redriven nor dismissed. The name is its group. */
    public static final String DEAD_LETTERS = "dead_letters";
    /** An open transaction holds back the readers of a topic. */
    public static final String TRANSACTION = "transaction";
    /** Scheduled records are due, and cannot be delivered. The name is their topic. */
    public static final String SCHEDULE = "schedule";

    /** A certificate or a security setting needs attention. */
    public static final String SECURITY = "security";
    /** The nodes of a part have settings that must be equal and are not. */
    public static final String SETTINGS = "settings";
    /** A part of the node does not serve. */
    public static final String NOT_READY = "not_ready";
    /** A source of troubles gave no answer. */
    public static final String UNKNOWN = "unknown";

    private static final int MAX_REASON_CHARS = 500;

    /** Shortens the reason. */
    public Trouble {
        reason =
                reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS)).replaceAll("\\R", " ");
    }

    /** A trouble whose start is unknown. */
    public Trouble(String kind, String name, String reason) {
        this(kind, name, reason, null);
    }
}

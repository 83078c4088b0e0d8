package io.ottla.limits.logging;

import java.time.Duration;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs who was allowed or denied what, and who changed what, under the name of Kafka's authorizer logger. Clients choose names, and must
 * not be able to forge lines or fields with them. Thread-safe.
 */
public final class AuditLog {
    /** A name may have 32 KiB. */
    public static final int MAX_NAME_CHARS = 1_000;

    static final int MAX_DETAILS_CHARS = 16_000;

    private static final Logger LOG = LoggerFactory.getLogger("kafka.authorizer.logger");
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");
    private static final Pattern PLAIN = Pattern.compile("[\\w.-]{1,200}");

    /** For each principal. One request can cause a million denials. */
    private static final int DENIALS_PER_SECOND = 100;

    private static final LineLimit DENIALS = new LineLimit(DENIALS_PER_SECOND, Duration.ofSeconds(1));

    private AuditLog() {}

    /**
     * Who makes a change.
     *
     * @param principal such as {@code User:alice}
     * @param through the client or the service that it used
     */
    public record Author(String principal, String through) {}

    /** What was done to one resource. For one thread. */
    public static final class Change {
        private final String action;
        private final String resource;
        private final StringBuilder details = new StringBuilder();
        private int omitted;

        /** {@code action} is a word of the program, such as {@code CreateTopic}. */
        public Change(String action, String resource) {
            this.action = action;
            this.resource = resource;
        }

        /** Adds a value that is no secret. Null stands for one that was removed. */
        public Change with(String name, @Nullable Object value) {
            return add(name, value == null ? "(removed)" : quoted(value.toString()));
        }

        /** Adds the name of a value that may be a secret. */
        public Change withHidden(String name) {
            return add(name, "(hidden)");
        }

        private Change add(String name, String value) {
            if (details.length() >= MAX_DETAILS_CHARS) {
                omitted++;
            } else {
                details.append(details.isEmpty() ? " with " : ", ")
                        .append(PLAIN.matcher(name).matches() ? name : quoted(name))
                        .append('=')
                        .append(value);
            }
            return this;
        }

        @Override
        public String toString() {
            return "change = " + action + " on resource = " + quoted(resource) + details
                    + (omitted == 0 ? "" : " and " + omitted + " more");
        }
    }

    /** Logs an authorization decision: a denial at INFO, and a permission at DEBUG. */
    public static void decided(Object principal, boolean allowed, Supplier<String> line) {
        Level level = allowed ? Level.DEBUG : Level.INFO;
        if (!LOG.isEnabledForLevel(level)) {
            return;
        }
        LineLimit.Line kind = allowed ? LineLimit.Line.FULL : DENIALS.next(principal.toString(), System.nanoTime());
        if (kind == LineLimit.Line.FULL) {
            LOG.atLevel(level).log(printable(line.get()));
        } else if (kind == LineLimit.Line.NOTICE) {
            LOG.info(
                    "Principal = {} has more than {} denials in this second; the others are not logged",
                    printable(principal.toString()),
                    DENIALS_PER_SECOND);
        }
    }

    /** Logs a change that is stored. No limit leaves one out. */
    public static void made(Author author, Change change) {
        LOG.info(line(author, "made", change));
    }

    /** Logs a change that was begun and not confirmed, as after a timeout. It may still take effect. */
    public static void mayHaveMade(Author author, Change change) {
        LOG.info(line(author, "may have made", change));
    }

    /** Logs a change by the error with which a broker has answered it. A refusal leaves no line. */
    public static void answered(Author author, Errors error, Supplier<Change> change) {
        if (error == Errors.NONE) {
            made(author, change.get());
        } else if (error == Errors.REQUEST_TIMED_OUT || error == Errors.UNKNOWN_SERVER_ERROR) {
            mayHaveMade(author, change.get());
        }
    }

    static String line(Author author, String verb, Change change) {
        return "Principal = " + quoted(author.principal()) + " through = " + quoted(author.through()) + " " + verb + " "
                + change;
    }

    /** The text with a question mark for each character that could end a line or steer a terminal. */
    public static String printable(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("?");
    }

    private static String quoted(String text) {
        String shown = printable(text.substring(0, Math.min(text.length(), MAX_NAME_CHARS)));
        return '"'
                + shown.replace("\\", "\\\\").replace("\"", "\\\"")
                + (text.length() > MAX_NAME_CHARS ? "\"..." : "\"");
    }
}

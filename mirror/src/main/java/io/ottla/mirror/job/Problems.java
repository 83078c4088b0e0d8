package io.ottla.mirror.job;

import io.ottla.web.Futures;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What currently hinders a flow or a link, by subject. Each reason is logged once. Thread-safe. */
public final class Problems {

    private static final Logger LOG = LoggerFactory.getLogger(Problems.class);
    private static final int MAX_SUBJECTS = 10_000;
    private static final int MAX_CAUSES = 16;
    private static final Duration QUIET = Duration.ofMinutes(5);

    private final String owner;
    private final Map<String, String> reasons = new ConcurrentHashMap<>();
    private final Map<String, Long> lastReports = new ConcurrentHashMap<>();

    /** The owner starts each log line, such as {@code Link east}. */
    public Problems(String owner) {
        this.owner = owner;
    }

    /** Sets the problem of a subject. */
    public void report(String subject, String reason) {
        if (lastReports.size() >= MAX_SUBJECTS) {
            lastReports.clear();
            reasons.clear(); // Lasting problems are reported again.
        }
        // A retry can succeed in its first steps and then fail as before. That is not logged again.
        long now = System.nanoTime();
        Long last = lastReports.put(subject + ": " + reason, now);
        if (!reason.equals(reasons.put(subject, reason)) && (last == null || now - last > QUIET.toNanos())) {
            LOG.warn("{}, {}: {}", owner, subject, reason);
        }
    }

    /** Removes the problem of a subject. */
    public void clear(String subject) {
        reasons.remove(subject);
    }

    /** Runs work whose failure must not stop the work on other subjects. */
    public void attempt(String subject, Runnable work) {
        try {
            work.run();
            clear(subject);
        } catch (KafkaException e) {
            report(subject, describe(e));
        }
    }

    /** The reasons by subject. */
    public Map<String, String> current() {
        return new TreeMap<>(reasons);
    }

    /** One line. Of deeper causes it tells only a missing class, because those of a login quote its configuration. */
    public static String describe(Throwable thrown) {
        Throwable failure = Futures.unwrap(thrown);
        Throwable cause = failure.getCause();
        if (cause instanceof ConfigException) {
            return describe(cause);
        }
        String message = Objects.toString(
                        failure.getMessage(), failure.getClass().getSimpleName())
                .replace('\n', ' ');
        return cause == null ? message : message + " (" + kind(cause) + ")";
    }

    private static String kind(Throwable cause) {
        return Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(ClassNotFoundException.class::isInstance)
                .findFirst()
                .map(missing -> "the class " + missing.getMessage() + " is missing")
                .orElse(cause.getClass().getSimpleName());
    }
}

package io.ottla.limits.conventions;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** The topic of the records that wait for their time, and the headers by which a producer schedules one. */
public final class ScheduledTopic {
    /** The topic. It has one partition. */
    public static final String NAME = "_ottla_scheduled";

    /** The client id of the producers that move due records, and the beginning of their transactional ids. */
    public static final String MOVER = "ottla-scheduler";

    /** What all headers of a schedule begin with. They are not delivered. */
    public static final String PREFIX = "ottla.schedule.";

    /** The topic that gets the record. */
    public static final String TOPIC = PREFIX + "topic";

    /** The partition that gets it. */
    public static final String PARTITION = PREFIX + "partition";

    /** The time, in ISO 8601 with an offset, or in epoch milliseconds. */
    public static final String AT = PREFIX + "at";

    /** The delay, from when the node takes the record. */
    public static final String DELAY_MS = PREFIX + "delay.ms";

    /** The writer's name for the record. A later record of that writer, topic and id replaces it. */
    public static final String ID = PREFIX + "id";

    /** With the value {@code true}, the record only cancels the one with its id. */
    public static final String CANCEL = PREFIX + "cancel";

    /** Why a cluster of a lower level refuses. */
    public static final String NEEDS_LEVEL =
            "Scheduled records need an Ottla cluster of a newer format level; see 'ottla cluster level'";

    private static final long LONGEST_MS = Duration.ofDays(366).toMillis();

    /** September 2001. Epoch seconds of any year before 33658 are below it. */
    private static final long EARLIEST_MS = 1_000_000_000_000L;

    private ScheduledTopic() {}

    /**
     * When a record is due. A time in the past is due now.
     *
     * @throws IllegalArgumentException unless there is exactly one of a time and a delay, and it can be meant
     */
    public static long dueMs(@Nullable String at, @Nullable String delayMs, long nowMs) {
        if (at != null && delayMs == null) {
            long dueMs = timeMs(at.strip());
            if (dueMs < EARLIEST_MS) {
                throw new IllegalArgumentException("The time " + shown(at)
                        + " is before September 2001. If it comes from epoch seconds, multiply them by 1000");
            }
            return after(dueMs - nowMs, nowMs, "The time " + shown(at) + " is more than a year ahead");
        }
        if (at != null || delayMs == null) {
            throw new IllegalArgumentException("A scheduled record needs either a time or a delay");
        }
        if (!delayMs.strip().matches("-?\\d{1,18}")) {
            throw new IllegalArgumentException("The delay must be whole milliseconds, not " + shown(delayMs));
        }
        return after(
                Long.parseLong(delayMs.strip()), nowMs, "The delay of " + shown(delayMs) + " ms is more than a year");
    }

    private static long after(long delayMs, long nowMs, String tooLate) {
        if (delayMs > LONGEST_MS) {
            throw new IllegalArgumentException(tooLate);
        }
        return nowMs + Math.max(0, delayMs);
    }

    private static long timeMs(String text) {
        if (text.matches("\\d{1,18}")) {
            return Long.parseLong(text);
        }
        try {
            // Rounded up, so that a fraction of a millisecond makes no record early.
            return OffsetDateTime.parse(text.replace(' ', 'T'))
                    .toInstant()
                    .plusNanos(999_999)
                    .toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException unreadable) {
            throw new IllegalArgumentException(
                    "The time must be epoch milliseconds, or have a zone as in 2027-03-01T09:00:00Z, not "
                            + shown(text));
        }
    }

    /** A header's text for a message. */
    public static String shown(String text) {
        return "'" + text.substring(0, Math.min(text.length(), 80)).replaceAll("\\p{Cc}", " ") + "'";
    }

    /**
     * The record that schedules this one.
     *
     * @param when {@link #AT} or {@link #DELAY_MS}
     */
    public static <K extends @Nullable Object, V extends @Nullable Object> ProducerRecord<K, V> wrap(
            ProducerRecord<K, V> record, String when, long millis, @Nullable String id) {
        Headers headers = new RecordHeaders(record.headers().toArray());
        headers.add(TOPIC, Utils.utf8(record.topic())).add(when, Utils.utf8(Long.toString(millis)));
        if (record.partition() != null) {
            headers.add(PARTITION, Utils.utf8(record.partition().toString()));
        }
        if (id != null) {
            headers.add(ID, Utils.utf8(id));
        }
        return new ProducerRecord<>(NAME, 0, record.key(), record.value(), headers);
    }
}

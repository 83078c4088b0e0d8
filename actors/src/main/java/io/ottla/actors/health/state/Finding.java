package io.ottla.actors.health.state;

import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Something that is wrong at this moment.
 *
 * @param subject what is affected: a partition, a log directory, a node
 * @param partition the subject, if it is a partition
 * @param reason why; made one line of at most 500 characters. Never a record's contents
 * @param lastedMs for how long it is known to have been wrong; 0 if only the present is known
 */
public record Finding(
        WarningKind kind, String subject, @Nullable TopicPartition partition, String reason, long lastedMs) {
    private static final int MAX_REASON_CHARS = 500;

    public Finding {
        reason =
                reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS)).replace('\n', ' ');
    }

    /** A finding about a partition. */
    public static Finding of(WarningKind kind, TopicPartition partition, String reason, long lastedMs) {
        return new Finding(kind, partition.toString(), partition, reason, lastedMs);
    }

    /** A finding about anything but a partition. */
    public static Finding of(WarningKind kind, String subject, String reason, long lastedMs) {
        return new Finding(kind, subject, null, reason, lastedMs);
    }
}

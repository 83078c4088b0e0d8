package io.ottla.server.cli.records;

import io.ottla.admin.Times;
import io.ottla.admin.Units;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code ottla produce} that schedule its records. */
final class ScheduleOptions {
    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "Deliver the records at this time, such as 2027-03-01T09:00:00+01:00. Without a zone it is UTC.")
    private @Nullable String at;

    @Option(
            names = "--delay",
            paramLabel = "TIME",
            description = "Deliver the records after this time, such as 90s or 7d.")
    private @Nullable String delay;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "Name the one scheduled record. It replaces your pending record of that id and topic.")
    private @Nullable String id;

    private long millis;
    private boolean usedId;

    boolean isOn() {
        return at != null || delay != null;
    }

    /** Reads the options, and refuses a time that the node would refuse. */
    void check() {
        if ((at != null && delay != null) || (id != null && !isOn())) {
            throw new UsageError("a scheduled record needs either --at or --delay");
        }
        try {
            if (at != null) {
                millis = time(at);
                ScheduledTopic.dueMs(Long.toString(millis), null, System.currentTimeMillis());
            } else if (delay != null) {
                if (!delay.strip().matches("\\d.*[a-zA-Z]")) {
                    throw new UsageError(
                            "--delay takes a time with its unit, such as 90s, 15min or 7d, not '" + delay + "'");
                }
                millis = Units.millis("--delay", delay);
                ScheduledTopic.dueMs(null, Long.toString(millis), System.currentTimeMillis());
            }
        } catch (IllegalArgumentException refused) {
            throw new UsageError(String.valueOf(refused.getMessage()));
        }
    }

    /** Other commands read {@code 15m} as an age. Here that would deliver at once what is meant for later. */
    private static long time(String text) {
        if (text.matches("@?\\d{1,18}")) {
            return Long.parseLong(text.replace("@", ""));
        }
        return Optional.of(text)
                .filter(_ -> !text.matches("\\d+[a-zA-Z]+"))
                .flatMap(new Times(Clock.systemUTC())::tryParse)
                .orElseThrow(() -> new UsageError(
                        "--at takes a time such as 2027-03-01T09:00:00Z or @1803891600000 (epoch ms), not '" + text
                                + "'; for a time from now, use --delay"))
                .toEpochMilli();
    }

    /** The record to send for one that is read. */
    ProducerRecord<byte @Nullable [], byte @Nullable []> apply(
            ProducerRecord<byte @Nullable [], byte @Nullable []> record) {
        if (!isOn()) {
            return record;
        }
        if (record.timestamp() != null) {
            throw new CommandFailure("a scheduled record gets the time of its delivery; leave out --keep-time");
        }
        if (usedId) {
            throw new CommandFailure("--id names one record, and this one would replace the first");
        }
        usedId = id != null;
        return ScheduledTopic.wrap(record, at != null ? ScheduledTopic.AT : ScheduledTopic.DELAY_MS, millis, id);
    }

    /** The end of the summary. It shows how the time was understood. */
    String summary() {
        return isOn()
                ? ", scheduled for "
                        + Instant.ofEpochMilli(at != null ? millis : System.currentTimeMillis() + millis)
                                .truncatedTo(ChronoUnit.SECONDS)
                : "";
    }
}

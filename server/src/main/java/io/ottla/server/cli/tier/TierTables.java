package io.ottla.server.cli.tier;

import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import io.ottla.tiernode.job.JobReport;
import io.ottla.tiernode.status.TierStatus;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Prints the state of tiered storage for people. */
public final class TierTables {
    private TierTables() {}

    static void status(PrintStream out, TierStatus status) {
        if (!status.brokers().isEmpty()) {
            Table brokers = new Table("BROKER", "STORE", "PROBLEM");
            status.brokers()
                    .forEach(one -> brokers.row(
                            one.id(), one.foundStore() ? "found" : "not found", Words.orDash(one.problem())));
            brokers.withoutEmptyLastColumn().print(out);
        }
        TierStatus.Backup backup = status.backup();
        if (!status.partitions().isEmpty()) {
            partitions(status.partitions()).print(out);
        } else if (backup == null) {
            out.println("No topic is tiered.");
        }
        if (backup != null) {
            backup(out, backup);
        }
    }

    private static void backup(PrintStream out, TierStatus.Backup backup) {
        Table table = new Table("TOPIC", "BACKUP", "IN-STORE", "WHOLE-UP-TO", "PROBLEM");
        for (TierStatus.TopicRow row : backup.topics()) {
            table.row(
                    row.topic(),
                    row.loading() > 0
                            ? "loading " + Words.count(row.loading(), "partition")
                            : row.copy().replace('_', ' '),
                    Words.bytes(row.storeBytes()),
                    Words.orDash(time(row.wholeMs())),
                    Words.orDash(row.problem()));
        }
        if (!backup.topics().isEmpty()) {
            table.withoutEmptyLastColumn().print(out);
        }
        out.println(
                backup.wholeMs() == null
                        ? "The backup is not whole."
                        : "The backup is whole up to " + time(backup.wholeMs()) + ".");
    }

    private static @Nullable Instant time(@Nullable Long wallMs) {
        return wallMs == null ? null : Instant.ofEpochMilli(wallMs).truncatedTo(ChronoUnit.SECONDS);
    }

    /** A reason that partitions share is given once. */
    public static Table partitions(List<TierStatus.PartitionRow> rows) {
        Table table = new Table(
                "TOPIC",
                "PARTITION",
                "LEADER",
                "START",
                "LOCAL-START",
                "TIERED-END",
                "IN-STORE",
                "ON-DISK",
                "LAG",
                "UNSTORED",
                "BLOCKED");
        Set<String> said = new HashSet<>();
        for (TierStatus.PartitionRow row : rows) {
            table.row(
                    row.topic(),
                    row.partition(),
                    Words.orDash(row.leader()),
                    row.logStart(),
                    Words.orDash(row.localStart()),
                    row.tieredEnd(),
                    Words.bytes(row.storeBytes()),
                    bytes(row.localBytes()),
                    bytes(row.lagBytes())
                            + (row.lagMs() == null || row.lagMs() < 1000 ? "" : ", " + row.lagMs() / 1000 + " s"),
                    row.unstoredMs() == null ? "-" : (row.unstoredMs() + 999) / 1000 + " s",
                    Words.orDash(row.blocked())
                            + (row.reason() == null || !said.add(row.reason()) ? "" : ": " + row.reason()));
        }
        return table.withoutEmptyLastColumn();
    }

    private static String bytes(@Nullable Long bytes) {
        return bytes == null ? "-" : Words.bytes(bytes);
    }

    static String line(JobReport.Line line) {
        return String.format(
                Locale.ROOT,
                "%-8s  %s: %s",
                line.outcome().label(),
                (line.kind() + " " + line.name()).strip(),
                line.text());
    }
}

package io.ottla.server.cli.tier;

import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import io.ottla.tiernode.JobReport;
import io.ottla.tiernode.TierStatus;
import java.io.PrintStream;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Prints the state of tiered storage for people. */
public final class TierTables {
    private TierTables() {}

    static void status(PrintStream out, TierStatus status) {
        if (status.problem() != null) {
            out.println(status.problem());
        }
        if (!status.brokers().isEmpty()) {
            Table brokers = new Table("BROKER", "STORE", "PROBLEM");
            status.brokers()
                    .forEach(one -> brokers.row(
                            one.id(), one.foundStore() ? "found" : "not found", Words.orDash(one.problem())));
            brokers.withoutEmptyLastColumn().print(out);
        }
        if (status.partitions().isEmpty()) {
            out.println("No topic is tiered.");
        } else {
            partitions(status.partitions()).print(out);
        }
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

package io.ottla.server.cli.topic;

import io.ottla.admin.Times;
import io.ottla.admin.topic.RecordDeletion;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Confirmation;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla topic delete-records TOPIC}. */
@Command(name = "delete-records", description = "Delete a topic's oldest records, or all of them. The topic stays.")
final class TopicDeleteRecordsCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(paramLabel = "T[:p]", description = "The topic, or some of its partitions, as T:0,2.")
    private String topic;

    @Option(names = "--before-offset", paramLabel = "OFFSET", description = "Delete the records before this offset.")
    private @Nullable Long offset;

    @Option(
            names = "--before-time",
            paramLabel = "TIME",
            description =
                    "Delete up to the first record at or after a time, such as 2026-11-22T10:00:00Z, or 7d (ago). The default zone is UTC.")
    private @Nullable String time;

    @Option(names = "--all", description = "Delete all records.")
    private boolean all;

    @Option(names = "--dry-run", description = "Show what would be lost, and change nothing.")
    private boolean dryRun;

    TopicDeleteRecordsCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (Stream.of(offset != null, time != null, all).filter(given -> given).count() != 1) {
            throw new UsageError("give one of --before-offset, --before-time and --all");
        }
        long before = Objects.requireNonNullElse(offset, Long.MAX_VALUE);
        Optional<Long> timeMs = Optional.ofNullable(time)
                .map(text -> new Times(Clock.systemUTC())
                        .parse("--before-time", text)
                        .toEpochMilli());
        if (before < 0 || timeMs.orElse(0L) < 0) {
            throw new UsageError("an offset must not be negative, and a time must not lie before 1970");
        }
        TopicSelection selection = TopicSelection.parse("the topic", topic);
        String name = selection.topic();
        RecordDeletion.refusal(name).ifPresent(reason -> {
            throw new CommandFailure(reason);
        });
        try (Admin admin = cluster.admin()) {
            List<TopicPartition> partitions =
                    TopicSelection.resolve(List.of(selection), Topics.describe(cluster, admin, List.of(name)));
            RecordDeletion plan = timeMs.isPresent()
                    ? RecordDeletion.beforeTime(admin, partitions, timeMs.get())
                    : RecordDeletion.beforeOffset(admin, partitions, before);
            output.print(console.out(), plan.cuts(), out -> print(out, plan));
            String loss = timeMs.map(ms -> Times.understood(Instant.ofEpochMilli(ms)) + " ")
                            .orElse("")
                    + plan.loss();
            if (dryRun || plan.cuts().isEmpty()) {
                cluster.name().announce(console);
                console.err().println(loss + " Nothing was changed.");
            } else {
                confirmation.require(console, cluster.name(), loss, name);
                RecordDeletion.apply(admin, name, plan.cuts());
                console.err().println("deleted the records");
            }
        }
        return 0;
    }

    private static void print(PrintStream out, RecordDeletion plan) {
        if (!plan.cuts().isEmpty()) {
            Table table = new Table("PARTITION", "START", "NEW START", "END");
            plan.cuts().forEach(cut -> table.row(cut.partition(), cut.start(), cut.before(), cut.end()));
            table.print(out);
        }
    }
}

package io.ottla.server.cli.partition;

import io.ottla.admin.Times;
import io.ottla.admin.transaction.OpenTransactions;
import io.ottla.admin.transaction.Transactions;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Confirmation;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import io.ottla.server.cli.topic.Topics;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla transaction}. */
@Command(name = "transaction", description = "List transactions, find hanging ones, and abort them.")
public final class TransactionCommand extends CommandGroup {
    private final Console console;

    public TransactionCommand(Console console) {
        this.console = console;
    }

    /** A transaction, by its id or by its place in a partition. */
    static final class Target {
        @Parameters(arity = "0..1", paramLabel = "ID", description = "A transactional id.")
        private @Nullable String id;

        @Option(names = "--topic", paramLabel = "NAME", description = "The topic of a hanging transaction.")
        private @Nullable String topic;

        @Option(names = "--partition", paramLabel = "N", description = "Its partition.")
        private @Nullable Integer partition;

        @Option(names = "--start-offset", paramLabel = "OFFSET", description = "The offset of its first record.")
        private @Nullable Long offset;
    }

    @Command(name = "list", description = "List the unfinished transactions that coordinators know.")
    void list(
            @Option(names = "--all", description = "Also list the ids whose last transaction has ended.") boolean all,
            @Mixin ClusterOptions cluster,
            @Mixin OutputOptions output) {
        List<Transactions.Transaction> rows;
        try (Admin admin = cluster.admin()) {
            Transactions transactions = new Transactions(admin);
            rows = transactions.describe(all ? transactions.ids() : transactions.unfinishedIds());
        }
        Table table = new Table("ID", "STATE", "PRODUCER", "COORDINATOR", "STARTED", "TIMEOUT", "PARTITIONS");
        rows.forEach(one -> table.row(
                one.transactionalId(),
                one.state(),
                one.producerId(),
                one.coordinator(),
                time(one.startedMs()),
                Words.seconds(one.timeoutMs() / 1000.0),
                Words.commas(one.partitions())));
        output.print(console.out(), rows, table::print);
    }

    @Command(
            name = "hanging",
            description = "Find transactions that block a partition and that no coordinator will end.")
    void hanging(
            @Option(names = "--topic", paramLabel = "NAME", description = "Search only this topic.") @Nullable
                    String topic,
            @Option(
                            names = "--before",
                            paramLabel = "TIME",
                            description = "The last write is before this time (default: 15m ago).")
                    @Nullable
                    String before,
            @Option(names = "--all", description = "List every transaction that is open in a partition.") boolean all,
            @Mixin ClusterOptions cluster,
            @Mixin OutputOptions output) {
        Instant old = before == null
                ? Instant.now().minus(OpenTransactions.HANGS_AFTER)
                : new Times(Clock.systemUTC(), console.err()::println).parse("--before", before);
        OpenTransactions.Search search =
                Topics.with(cluster, topic, admin -> new OpenTransactions(admin).search(topic, old.toEpochMilli()));
        List<OpenTransactions.Open> rows = search.transactions().stream()
                .filter(one -> all || one.state().equals("hanging"))
                .toList();
        Table table = new Table("TOPIC", "PARTITION", "START OFFSET", "PRODUCER", "LAST WRITE", "STATE", "ID");
        rows.forEach(one -> table.row(
                one.topic(),
                one.partition(),
                one.startOffset(),
                one.producerId(),
                time(one.lastWriteMs()),
                one.state(),
                Words.orDash(one.transactionalId())));
        output.print(console.out(), rows, table.withoutEmptyLastColumn()::print);
        if (rows.size() < search.transactions().size()) {
            console.err()
                    .println("--all also lists "
                            + Words.count(search.transactions().size() - rows.size(), "open transaction"));
        }
        search.doubts().forEach(console.err()::println);
        if (!search.unsearched().isEmpty()) {
            throw new CommandFailure("not searched in full, for lack of a leader or of the right to read: "
                    + Words.commas(search.unsearched()));
        }
    }

    @Command(name = "abort", description = "Abort the open transaction of an id, or a hanging one in one partition.")
    void abort(@Mixin Target target, @Mixin Confirmation confirmation, @Mixin ClusterOptions cluster) {
        if (target.id != null && target.topic == null && target.partition == null && target.offset == null) {
            abortId(target.id, confirmation, cluster);
        } else if (target.id == null && target.topic != null && target.partition != null && target.offset != null) {
            abortHanging(new TopicPartition(target.topic, target.partition), target.offset, confirmation, cluster);
        } else {
            throw new UsageError("give either a transactional id, or --topic, --partition and --start-offset");
        }
    }

    private void abortId(String id, Confirmation confirmation, ClusterOptions cluster) {
        try (Admin admin = cluster.admin()) {
            Transactions transactions = new Transactions(admin);
            Transactions.Transaction open = transactions.open(id);
            confirmation.require(
                    console,
                    cluster.name(),
                    "The records of this transaction in "
                            + Words.commas(open.partitions())
                            + " will never be committed. Its producer is fenced and must be restarted.",
                    id);
            transactions.abort(open);
        }
        console.out().println("aborted the transaction of " + id);
    }

    private void abortHanging(
            TopicPartition partition, long offset, Confirmation confirmation, ClusterOptions cluster) {
        try (Admin admin = cluster.admin()) {
            OpenTransactions open = new OpenTransactions(admin);
            ProducerState producer = open.unclaimed(partition, offset);
            confirmation.require(
                    console,
                    cluster.name(),
                    "The records of producer " + producer.producerId() + " in " + partition + " from offset " + offset
                            + " on will never be committed. Its last write was at " + time(producer.lastTimestamp())
                            + ".",
                    partition.topic());
            open.abort(partition, offset);
        } catch (UnknownTopicOrPartitionException e) {
            throw Topics.unknown(cluster, partition.topic(), e);
        }
        console.out().println("aborted the transaction at offset " + offset + " of " + partition);
    }

    private static String time(@Nullable Long epochMs) {
        return epochMs == null || epochMs < 0
                ? "-"
                : Instant.ofEpochMilli(epochMs).toString();
    }
}

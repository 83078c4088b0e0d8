package io.ottla.server.cli.partition;

import io.ottla.actors.controller.state.balance.DirectoryName;
import io.ottla.admin.Partitions;
import io.ottla.admin.Units;
import io.ottla.admin.balance.Directories;
import io.ottla.admin.balance.Moves;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import io.ottla.server.cli.topic.Topics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartitionReplica;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla partition}. */
@Command(name = "partition", description = "Move and check replicas, change the replication factor and elect leaders.")
public final class PartitionCommand extends CommandGroup {
    private final Console console;

    private PartitionCommand(Console console) {
        this.console = console;
    }

    public static CommandLine tree(Console console) {
        return new CommandLine(new PartitionCommand(console))
                .addSubcommand(new PartitionMoveCommand(console))
                .addSubcommand(new PartitionElectCommand(console))
                .addSubcommand(new PartitionCheckCommand(console));
    }

    /** The option that narrows a topic to some partitions. */
    static final class Numbers {
        @Option(
                names = "--partition",
                paramLabel = "N",
                split = ",",
                description = "Only these partitions (default: all).")
        List<Integer> list = List.of();
    }

    @Command(name = "moves", description = "List the running moves with their progress.")
    void moves(@Mixin ClusterOptions cluster, @Mixin OutputOptions output) {
        Moves.Status status;
        try (Admin admin = cluster.admin()) {
            status = new Moves(admin).status();
        }
        Table table = new Table("TOPIC", "PARTITION", "FROM", "TO", "LEFT", "OF");
        status.moves()
                .forEach(move -> table.row(
                        move.topic(),
                        move.partition(),
                        Words.commas(move.from()),
                        Words.commas(move.to()),
                        Words.bytes(move.bytes()),
                        Words.bytes(move.totalBytes())));
        output.print(console.out(), status, out -> {
            table.print(out);
            if (status.throttle() != null) {
                out.println("The throttle is " + Words.bytes(status.throttle()) + "/s.");
            }
        });
    }

    @Command(name = "cancel", description = "Take back the running moves of a topic.")
    void cancel(
            @Parameters(paramLabel = "TOPIC", description = "The topic.") String topic,
            @Mixin Numbers numbers,
            @Mixin ClusterOptions cluster) {
        int cancelled = Topics.with(cluster, topic, admin -> new Moves(admin).cancel(topic, numbers.list));
        console.out().println("cancelled " + Words.count(cancelled, "move"));
    }

    @Command(name = "throttle", description = "Change the limit of the running moves. It ends with them.")
    void throttle(
            @Parameters(paramLabel = "RATE", description = "Bytes a second for each broker, such as 50MiB, or none.")
                    String rate,
            @Mixin ClusterOptions cluster) {
        Long bytes = rate.equals("none") ? null : Long.valueOf(Units.bytes("RATE", rate));
        try (Admin admin = cluster.admin()) {
            new Moves(admin).throttle(bytes);
        }
        console.out().println(bytes == null ? "lifted the throttle" : "the throttle is " + Words.bytes(bytes) + "/s");
    }

    @Command(name = "dirs", description = "List the log directory and the size of each replica.")
    void dirs(
            @Parameters(arity = "0..1", paramLabel = "TOPIC", description = "Only this topic.") @Nullable String topic,
            @Mixin ClusterOptions cluster,
            @Mixin OutputOptions output) {
        Directories directories = Topics.with(cluster, topic, admin -> {
            if (topic != null) {
                Partitions.of(admin, topic, List.of());
            }
            return Directories.ofAll(admin);
        });
        List<Directories.Replica> replicas = directories.replicas().stream()
                .filter(one -> topic == null || one.topic().equals(topic))
                .toList();
        Table table = new Table("TOPIC", "PARTITION", "NODE", "DIRECTORY", "SIZE", "STATE");
        replicas.forEach(one -> table.row(
                one.topic(),
                one.partition(),
                one.node(),
                one.directory(),
                Words.bytes(one.bytes()),
                one.arriving() ? "arriving" : "-"));
        output.print(console.out(), replicas, table.withoutEmptyLastColumn()::print);
        if (!directories.silent().isEmpty()) {
            throw new CommandFailure(
                    "the replicas of nodes that did not answer are missing: " + Words.commas(directories.silent()));
        }
    }

    @Command(
            name = "move-dir",
            description = "Start to move a node's replicas of a topic to another of its log directories.")
    void moveDir(
            @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic.") String topic,
            @Parameters(index = "1", paramLabel = "BROKER:PATH", description = "The node and its directory.")
                    String target,
            @Mixin Numbers numbers,
            @Mixin ClusterOptions cluster) {
        DirectoryName directory = DirectoryName.parse(target)
                .orElseThrow(() -> new UsageError("write the directory as BROKER:PATH, not '" + target + "'"));
        int started = Topics.with(cluster, topic, admin -> {
            Map<TopicPartitionReplica, String> moves = new HashMap<>();
            Partitions.of(admin, topic, numbers.list).stream()
                    .filter(one -> one.replicas().stream().anyMatch(node -> node.id() == directory.broker()))
                    .forEach(one -> moves.put(
                            new TopicPartitionReplica(topic, one.partition(), directory.broker()), directory.path()));
            if (moves.isEmpty()) {
                throw new CommandFailure("node " + directory.broker() + " has no replica of these partitions");
            }
            Await.result(admin.alterReplicaLogDirs(moves).all());
            return moves.size();
        });
        console.out()
                .println("started " + Words.count(started, "move") + "; follow with: "
                        + cluster.command("partition", "dirs", topic));
    }
}

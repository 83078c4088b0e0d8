package io.ottla.server.cli.partition;

import io.ottla.admin.balance.Elections;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Confirmation;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import io.ottla.server.cli.topic.Topics;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla partition elect}. */
@Command(
        name = "elect",
        description = "Make the first replica of each partition its leader, or run an unclean election.")
final class PartitionElectCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(arity = "0..1", paramLabel = "TOPIC", description = "The topic (default: all).")
    private @Nullable String topic;

    @Mixin
    private PartitionCommand.Numbers numbers;

    @Option(
            names = "--unclean",
            description = "Give partitions without a leader any running replica. The records that it lacks are lost.")
    private boolean unclean;

    PartitionElectCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (topic == null && !numbers.list.isEmpty()) {
            throw new UsageError("--partition needs a topic");
        }
        List<Elections.Outcome> outcomes = Topics.with(cluster, topic, admin -> elect(new Elections(admin)));
        Table table = new Table("TOPIC", "PARTITION", "RESULT");
        outcomes.forEach(
                one -> table.row(one.topic(), one.partition(), Objects.requireNonNullElse(one.problem(), "elected")));
        output.print(
                console.out(),
                outcomes,
                outcomes.isEmpty() ? out -> out.println("No partition needs an election.") : table::print);
        long failed = outcomes.stream().filter(one -> one.problem() != null).count();
        if (failed > 0) {
            throw new CommandFailure("no leader was elected in " + Words.count(failed, "partition"));
        }
        return 0;
    }

    private List<Elections.Outcome> elect(Elections elections) {
        if (!unclean) {
            return topic == null ? elections.preferred() : elections.preferred(topic, numbers.list);
        }
        List<TopicPartition> leaderless = elections.leaderless(topic, numbers.list);
        confirmation.require(
                console,
                cluster.name(),
                "These partitions have no leader: " + Words.commas(leaderless) + ". " + Elections.LOSS,
                Objects.requireNonNullElse(topic, "all topics"));
        return elections.unclean(leaderless);
    }
}

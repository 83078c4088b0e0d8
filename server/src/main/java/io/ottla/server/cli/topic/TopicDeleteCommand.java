package io.ottla.server.cli.topic;

import io.ottla.admin.topic.TopicPurpose;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.EachOf;
import io.ottla.server.cli.command.Present;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Confirmation;
import io.ottla.server.cli.output.Console;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla topic delete NAME...}. */
@Command(name = "delete", description = "Delete topics with all their records.")
final class TopicDeleteCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Confirmation confirmation;

    @Parameters(arity = "1..*", paramLabel = "NAME", description = "The topics.")
    private List<String> names;

    @Option(names = "--if-exists", description = "Succeed if a topic does not exist.")
    private boolean ifExists;

    TopicDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        try (Admin admin = cluster.admin()) {
            names.forEach(name -> TopicPurpose.of(name)
                    .ifPresent(purpose -> console.err().println("Ottla needs " + name + ". " + purpose)));
            confirmation.require(
                    console,
                    cluster.name(),
                    "All records of " + String.join(", ", names)
                            + " will be lost for good, unless a backup keeps them.",
                    String.join(" ", names));
            Map<String, KafkaFuture<Void>> results = admin.deleteTopics(names).topicNameValues();
            EachOf.run(names, name -> delete(name, Present.in(results, name)));
        }
        return 0;
    }

    private void delete(String name, KafkaFuture<Void> result) {
        try {
            Await.result(result);
            console.out().println("deleted topic " + name);
        } catch (UnknownTopicOrPartitionException e) {
            if (!ifExists) {
                throw Topics.unknown(cluster, name, e);
            }
        }
    }
}

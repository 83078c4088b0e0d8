package io.ottla.server.cli.cluster;

import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.metadata.SecretReplacement;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.Present;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ottla cluster secret}: replaces the secret that the nodes share, or shows how far that has come. */
@Command(name = "secret", description = "Replace the secret that the nodes share, or show whether that is in progress.")
final class ClusterSecretCommand implements Callable<Integer> {
    private static final ConfigResource SECRET = new ConfigResource(ConfigResource.Type.TOPIC, NodeSecret.PLACE.name());
    private static final Duration LOOK_EVERY = Duration.ofMillis(200);
    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofMinutes(1);

    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @Option(
            names = "--replace",
            description = "Replace it, and wait until the old one is void. Connectors that have an owner restart once.")
    private boolean replace;

    ClusterSecretCommand(Console console) {
        this.console = console;
    }

    /** How many replacements have finished, and the nodes for which a further one waits. */
    record State(long replacements, boolean inProgress, List<Integer> awaitedNodes) {
        @Override
        public String toString() {
            return (inProgress ? "a replacement waits for the nodes " + awaitedNodes : "no replacement is in progress")
                    + "  (finished so far: " + replacements + ")";
        }
    }

    @Override
    public Integer call() {
        try (Admin admin = cluster.admin()) {
            State state = replace ? replace(admin) : describe(admin);
            output.print(console.out(), state, out -> out.println(replace ? "Replaced the cluster's secret." : state));
        } catch (InvalidTopicException | UnknownTopicOrPartitionException | TopicAuthorizationException unknown) {
            throw new CommandFailure(
                    "this cluster has no such secret: check that --bootstrap names an Ottla cluster", unknown);
        }
        return 0;
    }

    /** A replacement in progress may have drawn its secret before the leak that the operator answers, so another follows it. */
    private State replace(Admin admin) {
        State before = await(admin, state -> !state.inProgress());
        AlterConfigOp begin =
                new AlterConfigOp(new ConfigEntry(SecretReplacement.REPLACE, ""), AlterConfigOp.OpType.SET);
        Await.result(
                admin.incrementalAlterConfigs(Map.of(SECRET, List.of(begin))).all());
        return await(admin, state -> state.replacements() > before.replacements());
    }

    private State await(Admin admin, Predicate<State> reached) {
        long deadline = System.nanoTime() + CONFIRMATION_TIMEOUT.toNanos();
        State state = describe(admin);
        while (!reached.test(state)) {
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure("the old secret is still valid, because the nodes " + state.awaitedNodes()
                        + " have not confirmed the new one: start them, see their logs, or decommission them. The"
                        + " replacement then ends by itself; follow it with: " + cluster.command("cluster", "secret"));
            }
            LockSupport.parkNanos(LOOK_EVERY.toNanos());
            state = describe(admin);
        }
        return state;
    }

    private static State describe(Admin admin) {
        Config config =
                Present.in(Await.result(admin.describeConfigs(List.of(SECRET)).all()), SECRET);
        return new State(
                Long.parseLong(config.get(SecretReplacement.FINISHED).value()),
                !config.get(SecretReplacement.PHASE).value().equals(SecretReplacement.Phase.IDLE.label()),
                Stream.of(config.get(SecretReplacement.AWAITED).value().split(",", -1))
                        .filter(id -> !id.isEmpty())
                        .map(Integer::valueOf)
                        .toList());
    }
}

package io.ottla.server.cli.cluster;

import io.ottla.actors.metadata.BrokerlessListing;
import io.ottla.balance.BalanceStatus.Decommission;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Confirmation;
import io.ottla.server.cli.options.Seconds;
import io.ottla.server.cli.output.Console;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.ApiException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code ottla cluster decommission ID}. The controller drains the broker by itself; this command asks for that and waits, so
 * it can be interrupted and repeated at any time.
 */
@Command(
        name = "decommission",
        description = {
            "Move a broker's replicas to other brokers, then remove it from the metadata quorum.",
            "When it is empty, stop its process and run this command again to unregister it."
        })
final class ClusterDecommissionCommand implements Callable<Integer> {
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    /** A node that restarts holds a decommission up for less. */
    private static final Duration STUCK_FOR = Duration.ofSeconds(60);

    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Confirmation confirmation;

    @Parameters(paramLabel = "ID", description = "The broker's node id.")
    private int id;

    @Option(names = "--undo", description = "Cancel the decommissioning; the broker accepts replicas again.")
    private boolean undo;

    @Option(names = "--check", description = "Change nothing; fail if the broker has a replica or a vote.")
    private boolean check;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = Seconds.class,
            defaultValue = "3600",
            description = "How long to wait for its replicas to move (default: ${DEFAULT-VALUE})." + Seconds.HELP)
    private long timeoutSeconds = 3600;

    ClusterDecommissionCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (check && undo) {
            throw new UsageError("--check changes nothing, so it cannot be combined with --undo");
        }
        try (Admin admin = cluster.admin()) {
            if (check) {
                requireEmpty(admin);
                return 0;
            }
            DrainedBrokers drained = new DrainedBrokers(admin);
            if (undo) {
                drained.remove(id);
                console.out()
                        .println(
                                "broker " + id + (findBroker(admin).isPresent() ? " stays" : " is not in the cluster"));
                return 0;
            }
            BrokerlessListing brokerless = BrokerlessNodes.of(admin).get(id);
            if (brokerless != null) {
                removeWithoutBroker(admin, brokerless);
                return 0;
            }
            Node broker = broker(admin);
            if (!drained.ids().contains(id)) {
                requireAgreement(DecommissionPreview.of(admin, id));
                drained.add(id);
            }
            waitUntilEmpty(admin);
            if (broker(admin).isFenced()) {
                Await.result(admin.unregisterBroker(id).all());
                drained.remove(id);
                console.out().println("broker " + id + " is no longer part of the cluster");
            } else {
                console.out()
                        .println("broker " + id + " at " + broker.host() + ":" + broker.port()
                                + " is empty: stop its process, then run this again");
            }
        }
        return 0;
    }

    private void requireAgreement(DecommissionPreview preview) {
        preview.refusal().ifPresent(why -> {
            throw new CommandFailure("broker " + id + " cannot be decommissioned now: " + why);
        });
        String losses = String.join("\n", preview.losses());
        if (!losses.isEmpty()) {
            confirmation.require(console, cluster.name(), losses, String.valueOf(id));
        }
    }

    /** A running node would register again. */
    private void removeWithoutBroker(Admin admin, BrokerlessListing node) {
        if (node.up()) {
            console.out()
                    .println("node " + id + " at " + node.host()
                            + " has no broker: stop its process, then run this again");
        } else {
            Await.result(admin.unregisterBroker(id).all());
            console.out().println("node " + id + " is no longer part of the cluster");
        }
    }

    /** A broker that has never registered is empty too. */
    private void requireEmpty(Admin admin) {
        Optional<String> left = new BrokerContents(admin, id).describe();
        if (left.isPresent()) {
            throw new CommandFailure("broker " + id + " has " + left.get() + "; empty it with: "
                    + cluster.command("cluster", "decommission", String.valueOf(id)));
        }
        console.out().println("broker " + id + " has no replica and no vote");
    }

    private Node broker(Admin admin) {
        return findBroker(admin).orElseThrow(() -> new CommandFailure("the cluster has no broker " + id));
    }

    private Optional<Node> findBroker(Admin admin) {
        return Await.result(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                        .nodes())
                .stream()
                .filter(node -> node.id() == id)
                .findFirst();
    }

    private void waitUntilEmpty(Admin admin) {
        BrokerContents contents = new BrokerContents(admin, id);
        long deadline = System.nanoTime() + Duration.ofSeconds(timeoutSeconds).toNanos();
        Optional<String> before = Optional.empty();
        String obstacle = "";
        long movedNanos = System.nanoTime();
        for (Optional<String> left = contents.describe(); left.isPresent(); left = contents.describe()) {
            Optional<Decommission> state = state(admin);
            String message = state.filter(one -> !one.state().equals(Decommission.EMPTY))
                    .map(Decommission::message)
                    .orElse("");
            boolean stuck =
                    state.filter(one -> one.state().equals(Decommission.STUCK)).isPresent();
            if (!left.equals(before)) {
                console.out().println("broker " + id + " has " + left.get());
                before = left;
            }
            if (!message.isEmpty() && !message.equals(obstacle)) {
                console.err().println("waiting: " + message);
            }
            obstacle = message;
            long now = System.nanoTime();
            movedNanos = stuck ? movedNanos : now;
            if (now > deadline || now - movedNanos > STUCK_FOR.toNanos()) {
                throw new CommandFailure("broker " + id + " still has " + left.get()
                        + (stuck
                                ? "; " + message + "; the decommission goes on when that changes, and --undo ends it"
                                : "; the reassignment continues; run this command again to wait for it"));
            }
            pause();
        }
    }

    /** Empty while there is no controller. */
    private Optional<Decommission> state(Admin admin) {
        try {
            return new ClusterBalance(admin)
                    .describe().decommissions().stream()
                            .filter(one -> one.broker() == id)
                            .findAny();
        } catch (ApiException untold) {
            return Optional.empty();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(LOOK_EVERY.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted; the reassignment of the broker's replicas continues", e);
        }
    }
}

package io.ottla.server.cli.cluster;

import io.ottla.actors.config.Cordon;
import io.ottla.actors.controller.state.balance.DirectoryName;
import io.ottla.admin.balance.BalanceOrders;
import io.ottla.balance.BalanceStatus;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads the balancer's status and gives it orders, through its config resource. */
public final class ClusterBalance {
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    /** A controller is replaced within seconds. */
    private static final Duration CONTROLLER_TIMEOUT = Duration.ofSeconds(45);

    private final Admin admin;
    private final BalanceOrders orders;

    ClusterBalance(Admin admin) {
        this.admin = admin;
        this.orders = new BalanceOrders(admin);
    }

    /** The plan as of now. It waits out a change of the controller. */
    BalanceStatus status() {
        long deadline = System.nanoTime() + CONTROLLER_TIMEOUT.toNanos();
        while (true) {
            try {
                return describe();
            } catch (RetriableException failure) {
                if (failure instanceof UnknownTopicOrPartitionException || System.nanoTime() - deadline > 0) {
                    throw failure;
                }
                pause();
            }
        }
    }

    /** Like {@link #status}, but makes only one attempt. */
    BalanceStatus describe() {
        try {
            return orders.status();
        } catch (UncheckedIOException unreadable) {
            throw new CommandFailure("cannot read the balancer's plan; use the cluster's version of ottla", unreadable);
        }
    }

    /** What the broker shows in a directory, arriving copies included; empty if it cannot show that directory. */
    Optional<Collection<ReplicaInfo>> replicasIn(DirectoryName directory) {
        try {
            return Await.result(
                            admin.describeLogDirs(List.of(directory.broker())).allDescriptions())
                    .values()
                    .stream()
                    .flatMap(directories -> directories.entrySet().stream())
                    .filter(shown -> Cordon.isSame(directory.path(), shown.getKey())
                            || Cordon.isSame(shown.getKey(), directory.path()))
                    .map(Map.Entry::getValue)
                    .filter(shown -> shown.error() == null)
                    .map(shown -> shown.replicaInfos().values())
                    .findAny();
        } catch (RetriableException unreachable) {
            return Optional.empty();
        }
    }

    BalanceOrders orders() {
        return orders;
    }

    public static void pause() {
        LockSupport.parkNanos(LOOK_EVERY.toNanos());
    }
}

package io.ottla.multinode.harness;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;

/** The node of {@link NodeExtension#shared}. The classes of a JVM use it one after the other, and JUnit closes it after the last. */
final class SharedNode implements AutoCloseable {
    /** An idle node takes about 2 % of a core. After so long, that is about half of what a start takes. */
    private static final int IDLE_MINUTES = 2;

    private Optional<OttlaProcess> node = Optional.empty();
    private int takes;

    private SharedNode() {}

    /** The root context would not do: with several JVMs, Failsafe makes a new one for each class. */
    static SharedNode of(ExtensionContext context) {
        return context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.create(SharedNode.class))
                .getOrComputeIfAbsent(SharedNode.class, type -> new SharedNode(), SharedNode.class);
    }

    /** The node for the next class. One that has died, is not ready or has a warning is replaced, and the report names its folder. */
    synchronized OttlaProcess take(ExtensionContext context) {
        takes++;
        if (node.isPresent() && !isWell(node.get())) {
            context.publishReportEntry("unwell node", node.get().keepEvidence().toString());
            retire();
        }
        if (node.isEmpty()) {
            node = Optional.of(OttlaProcess.start(NodeSettings.named("shared")));
        }
        return node.get();
    }

    /** Takes the node back from a class that passed, and ends it unless another class comes soon. */
    synchronized void release() {
        deleteTopics();
        int taken = takes;
        CompletableFuture.delayedExecutor(IDLE_MINUTES, TimeUnit.MINUTES).execute(() -> endIfIdleSince(taken));
    }

    private synchronized void endIfIdleSince(int taken) {
        if (takes == taken && node.filter(OttlaProcess::isAlive).isPresent()) {
            close();
        }
    }

    /** The node's own topics begin with an underscore, and stay. */
    private void deleteTopics() {
        try (Admin admin = JavaClients.admin(node.orElseThrow().bootstrap())) {
            List<String> topics = JavaClients.get(admin.listTopics().names()).stream()
                    .filter(topic -> !topic.startsWith("_"))
                    .toList();
            JavaClients.get(admin.deleteTopics(topics).all());
        } catch (RuntimeException | AssertionError failure) {
            String evidence = node.orElseThrow().keepEvidence().toString();
            retire();
            throw new AssertionError(
                    "the shared node cannot delete the topics of this class; see " + evidence, failure);
        }
    }

    /** Ends the node and leaves its folder. The next class gets a new node. */
    synchronized void retire() {
        node.ifPresent(OttlaProcess::close);
        node = Optional.empty();
    }

    @Override
    public synchronized void close() {
        node.ifPresent(OttlaProcess::kill9);
        node.ifPresent(OttlaProcess::closeAndForget);
        node = Optional.empty();
    }

    private static boolean isWell(OttlaProcess node) {
        Health health = node.readiness();
        return node.isAlive() && health.status() == 200 && health.warnings().isEmpty();
    }
}

package io.ottla.testkit.node;

import io.ottla.actors.metadata.security.FirstUser;
import io.ottla.server.Node;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.cli.apply.LocalApply;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.options.JoinOptions;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.SecureDefaults;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The only class of the testkit that uses the node's classes. It is loaded by their class loader. */
public final class ServerNode implements EmbeddedNode {
    private @Nullable Node node;
    private @Nullable NodeSpec bound;
    private Map<String, Integer> listenerPorts = Map.of();

    /** Called by reflection. */
    public ServerNode() {}

    @Override
    public void start(NodeSpec spec) {
        withOwnClassLoader(() -> {
            Node started = Node.start(options(spec));
            node = started;
            listenerPorts = started.listenerPorts();
            bound = new NodeSpec(
                    spec.folder(),
                    spec.with(started.options().settings()).settings(),
                    spec.seeds(),
                    started.kafka().port(),
                    started.http().port(),
                    started.akka().port());
        });
    }

    @Override
    public NodeSpec bound() {
        return Objects.requireNonNull(bound);
    }

    @Override
    public Map<String, Integer> listenerPorts() {
        return listenerPorts;
    }

    @Override
    public String httpUrl() {
        return Objects.requireNonNull(node).httpUrl();
    }

    @Override
    public void apply(List<Path> files, Map<String, String> variables) {
        Node running = Objects.requireNonNull(node);
        withOwnClassLoader(() -> {
            try {
                LoggerFactory.getLogger(ServerNode.class)
                        .info(LocalApply.run(
                                files, variables, running.kafka().toString(), running.httpUrl(), Optional.empty()));
            } catch (CommandFailure refusal) {
                throw new IllegalArgumentException(refusal.getMessage(), refusal);
            }
        });
    }

    @Override
    public void stop() {
        withOwnClassLoader(Objects.requireNonNull(node)::close);
    }

    @Override
    public void kill() {
        withOwnClassLoader(Objects.requireNonNull(node)::kill);
    }

    private static NodeOptions options(NodeSpec spec) {
        List<HostAndPort> seeds = spec.seeds().stream()
                .map(port -> new HostAndPort(NodeSpec.HOST, port))
                .toList();
        Map<String, String> settings = new HashMap<>(spec.settings());
        settings.putIfAbsent("ottla.threads.follow.cores", "false");
        // A test's records need not outlast a power failure.
        settings.putIfAbsent("log.flush.interval.messages", Long.toString(Long.MAX_VALUE));
        // A test's brokers are on loopback, and join each other without certificates.
        settings.putIfAbsent(SecureDefaults.INSECURE, "true");
        String user = settings.remove(NodeSpec.FIRST_USER);
        String password = settings.remove(NodeSpec.FIRST_PASSWORD);
        NodeOptions options = NodeOptions.dev(spec.folder())
                .withPorts(spec.kafkaPort(), spec.httpPort(), spec.controlPort())
                .withSettings(settings)
                .withJoin(seeds.isEmpty() ? JoinOptions.ALONE : JoinOptions.together(seeds));
        return user == null || password == null ? options : options.withFirstUser(FirstUser.of(user, password));
    }

    /** Akka and Kafka's clients load classes through the context class loader, which new threads inherit. */
    private static void withOwnClassLoader(Runnable work) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(ServerNode.class.getClassLoader());
        try {
            work.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}

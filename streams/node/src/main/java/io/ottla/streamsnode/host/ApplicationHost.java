package io.ottla.streamsnode.host;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.ottla.streams.runtime.query.Host;
import io.ottla.streams.runtime.query.HostedInstance;
import io.ottla.streams.runtime.query.Hosts;
import io.ottla.streamsnode.wire.LockedFile;
import io.ottla.streamsnode.wire.Registration;
import io.ottla.streamsnode.wire.Wire;
import io.ottla.web.HttpFront;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.streams.KafkaStreams;

/** Hosts the {@code KafkaStreams} instances that this JVM creates, and registers them with a node. Thread-safe. */
public final class ApplicationHost implements Host, AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private final Map<String, String> overrides;
    private final List<HostedInstance> instances = new CopyOnWriteArrayList<>();

    private final ActorSystem<Void> system;

    private final HttpFront front;
    private final LockedFile registration;

    private ApplicationHost(Path dataDirectory, Map<String, String> overrides, ClassLoader application)
            throws IOException {
        this.overrides = Map.copyOf(overrides);
        system = ActorSystem.create(Behaviors.<Void>empty(), "streams", ConfigFactory.load("streams-host"));
        String secret = Registration.newSecret();
        QueryPort port = new QueryPort(system, instances, Registration.keyOf(secret), application);
        try {
            front = HttpFront.start(system, Wire.LOOPBACK, 0, List.of(port))
                    .toCompletableFuture()
                    .join();
            registration = new Registration(
                            ProcessHandle.current().pid(), front.address().getPort(), secret)
                    .write(dataDirectory);
        } catch (IOException | RuntimeException e) {
            system.terminate();
            throw e;
        }
    }

    /** Becomes the host of this JVM, beside the node that has this data folder. */
    public static ApplicationHost start(Path dataDirectory, Map<String, String> overrides, ClassLoader application)
            throws IOException {
        ApplicationHost host = new ApplicationHost(dataDirectory, overrides, application);
        Hosts.install(host);
        return host;
    }

    @Override
    public Map<String, String> overrides() {
        return overrides;
    }

    @Override
    public void attach(HostedInstance instance) {
        instances.removeIf(old -> old.state().hasCompletedShutdown()
                && (!failed(old) || old.applicationId().equals(instance.applicationId())));
        instances.add(instance);
    }

    public boolean stopRequested() {
        return instances.stream().anyMatch(HostedInstance::stopRequested);
    }

    /** Whether no instance is between its start and its end. */
    public boolean isIdle() {
        return instances.stream()
                .map(HostedInstance::state)
                .allMatch(state -> state.hasNotStarted() || state.hasCompletedShutdown());
    }

    /** Whether an instance has failed and no other is working. */
    public boolean hasFailed() {
        return isIdle() && instances.stream().anyMatch(ApplicationHost::failed);
    }

    private static boolean failed(HostedInstance instance) {
        return instance.state() == KafkaStreams.State.ERROR && !instance.stopRequested();
    }

    /** What went wrong, for an application that has ended. */
    public Optional<String> failure() {
        if (instances.isEmpty()) {
            return Optional.of(
                    "it created no KafkaStreams; check --class, and that the jar does not relocate org.apache.kafka");
        }
        return instances.stream()
                .filter(ApplicationHost::failed)
                .map(HostedInstance::lastError)
                .findFirst();
    }

    /** Stops the instances and the query port. May be called more than once. */
    @Override
    public void close() {
        Hosts.uninstall(this);
        instances.forEach(instance -> instance.stop(STOP_TIMEOUT));
        registration.close();
        front.stop().toCompletableFuture().join();
        system.terminate();
    }
}

package io.ottla.protocol.api;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.ottla.actors.LogDirs;
import io.ottla.actors.access.Authorizer;
import io.ottla.actors.access.Authorizers;
import io.ottla.actors.access.Caller;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.checking.LogChecks;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.client.ControllerClient;
import io.ottla.actors.journal.state.QuorumDescription;
import io.ottla.actors.journal.state.QuorumDescription.Copy;
import io.ottla.actors.metadata.Endpoints;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.protocol.Broker;
import java.net.InetAddress;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Node 1 of a cluster of three brokers, of which the third is fenced, with a controller that decides at once. Handlers are
 * asked through the wire format.
 */
public final class TestBroker {
    public static final Uuid ORDERS_ID = new Uuid(7, 7);

    /** Shared by all tests, gone with the last of them. */
    public static final ActorSystem<Void> SYSTEM = ActorSystem.create(
            Behaviors.empty(),
            "tests",
            ConfigFactory.parseString("akka.loglevel = OFF, akka.daemonic = on").withFallback(ConfigFactory.load()));

    final MetadataCache metadata = new MetadataCache();
    public final PartitionRegistry partitions = new PartitionRegistry();
    public final List<LogDirs.Description> logDirs = new ArrayList<>();
    public Function<Map<TopicPartition, String>, Map<TopicPartition, Errors>> moves = wanted -> Map.of();

    /** Node 1 alone votes. */
    public QuorumDescription quorum = new QuorumDescription(
            7,
            42,
            List.of(new Copy(1, new UUID(1, 1), OptionalLong.of(42), OptionalLong.empty(), OptionalLong.empty())),
            List.of());

    /** Who sends the requests. */
    public Caller caller = new Caller(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress(), "PLAINTEXT");

    private final Set<String> denied = new HashSet<>();
    private final Map<String, String> settings = new HashMap<>();
    private final ActorRef<Controller.Command> controller;

    private TestBroker(boolean controllerAnswers) {
        publish(
                new MetadataEvent.ControllerElected(1, 1),
                registered(1, Optional.of("a")),
                new MetadataEvent.BrokerUnfenced(1),
                registered(2, Optional.empty()),
                new MetadataEvent.BrokerUnfenced(2),
                registered(3, Optional.empty()));
        Behavior<Controller.Command> behavior =
                controllerAnswers ? DecidingController.create(metadata) : Behaviors.ignore();
        controller = SYSTEM.systemActorOf(behavior, "controller-" + UUID.randomUUID(), Props.empty());
    }

    public static TestBroker start() {
        return new TestBroker(true);
    }

    /** A broker whose controller never answers. */
    public static TestBroker withoutController() {
        return new TestBroker(false);
    }

    /** Adds the topic "orders", whose partitions have these replicas. */
    @SafeVarargs
    public final TestBroker withOrders(List<Integer>... assignments) {
        return withTopic("orders", ORDERS_ID, assignments);
    }

    @SafeVarargs
    public final TestBroker withTopic(String name, Uuid id, List<Integer>... assignments) {
        List<List<Integer>> all = new ArrayList<>();
        for (List<Integer> replicas : assignments) {
            all.add(replicas);
        }
        publish(new MetadataEvent.TopicCreated(name, id, assignments[0].size(), all));
        return this;
    }

    /** Registers a broker again, with a SASL_SSL listener and the internal one. */
    public TestBroker withSecuredBroker(int id) {
        NodeAddress address = new NodeAddress("host", 9093);
        Endpoints endpoints = new Endpoints(Map.of(Endpoints.INTERNAL, address, "SASL_SSL", address), address);
        publish(
                new MetadataEvent.BrokerRegistered(
                        id,
                        UUID.randomUUID(),
                        "host",
                        9093,
                        Optional.empty(),
                        address,
                        new UUID(1, id),
                        List.of(),
                        Optional.of(endpoints)),
                new MetadataEvent.BrokerUnfenced(id));
        return this;
    }

    /** Forbids one operation on one resource to everybody. */
    public TestBroker denying(Operation operation, Resource resource) {
        denied.add(operation + " " + resource);
        return this;
    }

    public TestBroker with(String setting, String value) {
        settings.put(setting, value);
        return this;
    }

    public void publish(MetadataEvent... events) {
        metadata.publish(MetadataReplay.replay(metadata.image(), List.of(events)));
    }

    public MetadataImage image() {
        return metadata.image();
    }

    public TopicImage topic(String name) {
        return image().topics().topic(name).orElseThrow();
    }

    public Broker broker() {
        Authorizer authorizer = settings.containsKey("authorizer.class.name")
                ? Authorizers.of(BrokerSettings.of(settings), metadata)
                : (caller, operation, resource) -> !denied.contains(operation + " " + resource);
        return new Broker(
                1,
                "cluster-id",
                metadata,
                partitions,
                new ControllerClient(controller, SYSTEM, metadata),
                null,
                null,
                null,
                null,
                authorizer,
                () -> BrokerSettings.of(settings),
                Runnable::run,
                new TestLogDirs(logDirs, wanted -> moves.apply(wanted), Runnable::run, new LogChecks()),
                () -> CompletableFuture.completedFuture(quorum),
                Clock.systemUTC());
    }

    public RequestContext context(int version) {
        return new RequestContext((short) version, "test", caller, new IdleConnection());
    }

    /** What a client gets that sends this request in this version. */
    public <Q extends ApiMessage, S extends ApiMessage> S ask(ApiHandler<Q, S> handler, int version, Q request) {
        CompletableFuture<S> reply = new CompletableFuture<>();
        handler.handle(context(version), Wire.request(request, (short) version), reply::complete);
        return Wire.response(reply.join(), (short) version);
    }

    private static MetadataEvent registered(int id, Optional<String> rack) {
        return new MetadataEvent.BrokerRegistered(
                id, new UUID(0, id), "host" + id, 9090 + id, rack, NodeAddress.UNKNOWN, new UUID(1, id), List.of());
    }
}

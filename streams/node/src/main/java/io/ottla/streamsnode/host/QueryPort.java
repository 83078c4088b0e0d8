package io.ottla.streamsnode.host;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Route;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.streams.runtime.query.HostedInstance;
import io.ottla.streamsnode.wire.StoreQuery;
import io.ottla.streamsnode.wire.Wire;
import io.ottla.web.RouteSource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Endpoints;
import io.ottla.web.peer.NodeKey;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.streams.KafkaStreams;

/** Answers the node's requests in the application's process. */
final class QueryPort implements RouteSource {
    private final ActorSystem<?> system;
    private final List<HostedInstance> instances;
    private final NodeKey key;
    private final ClassLoader application;
    private final ChangeFeeds feeds;

    QueryPort(ActorSystem<?> system, List<HostedInstance> instances, NodeKey key, ClassLoader application) {
        this.system = system;
        this.instances = instances;
        this.key = key;
        this.application = application;
        feeds = new ChangeFeeds(application);
    }

    @Override
    public Route route() {
        List<Endpoint> endpoints = Wire.endpoints(
                () -> key,
                call -> each(call, InstanceJson::status),
                call -> each(call, instance -> LocalQuery.answer(instance, store(call), query(call))),
                call -> blocking(() -> feeds.open(selected(call).toList(), store(call), query(call))),
                call -> each(call, this::stop));
        return new Endpoints(system, (endpoint, status, nanos) -> {}, endpoints).route();
    }

    private JsonNode stop(HostedInstance instance) {
        instance.requestStop();
        return InstanceJson.status(instance);
    }

    private CompletionStage<HttpResponse> each(Call call, Function<HostedInstance, JsonNode> answer) {
        return blocking(() -> Wire.response(selected(call).map(answer).toList()));
    }

    private Stream<HostedInstance> selected(Call call) {
        return instances.stream()
                .filter(instance -> instance.state() != KafkaStreams.State.NOT_RUNNING)
                .filter(instance -> call.query("application")
                        .map(instance.applicationId()::equals)
                        .orElse(true));
    }

    private CompletionStage<HttpResponse> blocking(Supplier<HttpResponse> work) {
        return CompletableFuture.supplyAsync(
                () -> ContextLoader.call(application, work),
                system.dispatchers().lookup(DispatcherSelector.blocking()));
    }

    private static String store(Call call) {
        return call.query("store").orElse("");
    }

    private static StoreQuery query(Call call) {
        return StoreQuery.parse(Wire.parameters(call));
    }
}

package io.ottla.console.api;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.server.Route;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.parts.PartContext;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Endpoints;
import io.ottla.web.endpoint.OpenApi;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The console's endpoints. They add to the REST proxy what a person who looks at a cluster needs. */
public final class ConsoleApi implements AutoCloseable {
    /** The path below which the endpoints are served. */
    public static final String PREFIX = "/console/api";

    private static final String SCHEMAS = "/io/ottla/console/schemas/";

    private final Backend backend;
    private final List<Endpoint> described;
    private final Route route;
    private volatile Optional<Cancellable> sampling = Optional.empty();

    /** Starts no thread and no client. */
    public ConsoleApi(PartContext node) {
        backend = new Backend(node);
        described = Stream.of(
                        new OverviewEndpoints(backend).all(),
                        List.of(new RightsEndpoint(backend).endpoint()),
                        new ClusterAdministration(backend).all(),
                        new TopicViews(backend).all(),
                        new RecordEndpoints(backend).all(),
                        new GroupViews(backend).all(),
                        new OffsetResets(backend).all(),
                        new Redrives(backend).all(),
                        new GroupDeletions(backend).all(),
                        new RecordDeletions(backend).all())
                .flatMap(List::stream)
                .map(endpoint -> endpoint.below(PREFIX))
                .toList();
        route = new Endpoints(node.system(), node.observer(), described).route();
    }

    /** Serves the endpoints. */
    public Route route() {
        return route;
    }

    /** The endpoints as an OpenAPI document. */
    public ObjectNode description() {
        return OpenApi.describe(
                "Ottla console", described, SCHEMAS + "views.json", SCHEMAS + "cluster.json", SCHEMAS + "records.json");
    }

    /** Keeps the history complete while nobody looks. */
    public void sampleEvery(Duration interval) {
        ActorSystem<?> system = backend.node().system();
        Runnable sample = () -> backend.monitor().sample();
        sampling = Optional.of(system.scheduler()
                .scheduleWithFixedDelay(
                        interval, interval, sample, system.dispatchers().lookup(DispatcherSelector.blocking())));
    }

    @Override
    public void close() {
        sampling.ifPresent(Cancellable::cancel);
        backend.close();
    }
}

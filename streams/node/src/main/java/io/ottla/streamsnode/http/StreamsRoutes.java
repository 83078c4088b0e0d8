package io.ottla.streamsnode.http;

import akka.http.javadsl.model.HttpResponse;
import io.ottla.streamsnode.wire.StoreQuery;
import io.ottla.streamsnode.wire.Wire;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;

/** The public HTTP API of applications. No route starts an application or reads a request body. */
record StreamsRoutes(Processes processes, GroupMembers groups) {
    private static final String APPLICATIONS = "/streams/applications";
    private static final String APPLICATION = APPLICATIONS + "/{application}";
    private static final String STORE = APPLICATION + "/stores/{store}";

    List<Endpoint> endpoints() {
        Right describe = onGroup(AclOperation.DESCRIBE);
        String[] parameters = StoreQuery.PARAMETERS.toArray(String[]::new);
        return List.of(
                Endpoint.get(APPLICATIONS, "List the applications", this::list)
                        .answering("StreamsApplications")
                        .needs(Right.NONE),
                Endpoint.get(APPLICATION, "Describe an application", this::describe)
                        .answering("StreamsApplication")
                        .needs(describe),
                Endpoint.delete(APPLICATION, "Stop an application", this::stop)
                        .answering("StreamsApplication")
                        .with(202)
                        .needs(onGroup(AclOperation.DELETE)),
                Endpoint.get(STORE, "Query a store", this::query)
                        .answering("StreamsEntries")
                        .asking(parameters)
                        .needs(describe),
                Endpoint.get(STORE + "/changes", "Follow the changes of a store", this::changes)
                        .asking(parameters)
                        .needs(describe));
    }

    private CompletionStage<HttpResponse> list(Call call) {
        Predicate<String> visible = id -> call.rights().may(AclOperation.DESCRIBE, AclResource.group(id));
        return askAll(call, Wire.STATUS)
                .thenCompose(
                        all -> compare(all, all.ids().stream().filter(visible).toList()))
                .thenApply(all -> Wire.response(all.list(visible)));
    }

    private CompletionStage<HttpResponse> describe(Call call) {
        return askAll(call, Wire.STATUS)
                .thenCombine(groups.count(id(call)), Applications::comparedWith)
                .thenApply(all -> description(call, all));
    }

    /** Counts first, because the instances leave the group when they stop. */
    private CompletionStage<HttpResponse> stop(Call call) {
        return groups.count(id(call))
                .thenCompose(group -> askAll(call, Wire.STOP).thenApply(all -> all.comparedWith(group)))
                .thenApply(all -> description(call, all).withStatus(202));
    }

    private static HttpResponse description(Call call, Applications all) {
        return Wire.response(
                all.describe(id(call), topic -> call.rights().may(AclOperation.DESCRIBE, AclResource.topic(topic))));
    }

    private CompletionStage<HttpResponse> query(Call call) {
        StoreQuery query = StoreQuery.parse(Wire.parameters(call));
        return askStore(call, storeRequest(call, Wire.QUERY), query, result -> result.canAnswer(query))
                .thenApply(all -> {
                    StoreAccess.require(call.rights(), all.answers());
                    return Wire.response(merge(call, all, query).json(query));
                });
    }

    private CompletionStage<HttpResponse> changes(Call call) {
        StoreQuery query = StoreQuery.parse(Wire.parameters(call));
        call.reserveStream();
        return askStore(call, storeRequest(call, Wire.QUERY).with("limit", "0"), query, StoreResult::hasHolder)
                .thenCompose(all -> {
                    StoreAccess access = StoreAccess.require(call.rights(), all.answers());
                    return processes
                            .follow(merge(call, all, query).holder(), storeRequest(call, Wire.CHANGES))
                            .thenApply(access::whileAllowed);
                });
    }

    /** Asks the group only to explain a failure, so that no query that can be answered waits for its coordinator. */
    private CompletionStage<Applications> askStore(
            Call call, InternalRequest request, StoreQuery query, Predicate<StoreResult> enough) {
        return processes.ask(request).thenCompose(answers -> {
            boolean fails = !enough.test(new StoreResult(answers, query.allowStale()));
            return compare(new Applications(answers), fails ? List.of(id(call)) : List.of());
        });
    }

    /** Compares the answers with the groups of some applications, which it asks at the same time. */
    private CompletionStage<Applications> compare(Applications all, List<String> ids) {
        CompletionStage<Applications> compared = CompletableFuture.completedFuture(all);
        for (String id : ids) {
            compared = compared.thenCombine(groups.count(id), Applications::comparedWith);
        }
        return compared;
    }

    private static StoreResult merge(Call call, Applications all, StoreQuery query) {
        all.requireInstances(id(call));
        return new StoreResult(all.answers(), query.allowStale());
    }

    /** An application's id is also its group. */
    private static Right onGroup(AclOperation operation) {
        return Right.to(operation, call -> AclResource.group(id(call)));
    }

    private CompletionStage<Applications> askAll(Call call, String path) {
        return processes
                .ask(new InternalRequest(path, call.parameters(), call.caller()))
                .thenApply(Applications::new);
    }

    private static InternalRequest storeRequest(Call call, String path) {
        Map<String, String> parameters = new HashMap<>(Wire.parameters(call));
        for (String name : parameters.keySet()) {
            if (!StoreQuery.PARAMETERS.contains(name)) {
                throw HttpError.of(400, "Unknown parameter '" + name + "'; choose from " + StoreQuery.PARAMETERS);
            }
        }
        parameters.putAll(call.parameters());
        return new InternalRequest(path, parameters, call.caller());
    }

    private static String id(Call call) {
        return call.parameter("application");
    }
}

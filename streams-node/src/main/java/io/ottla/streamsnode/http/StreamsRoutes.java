package io.ottla.streamsnode.http;

import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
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
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.acl.AclOperation;

/** The public HTTP API of applications. No route starts an application or reads a request body. */
record StreamsRoutes(Processes processes) {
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
                Endpoint.get(APPLICATION, "Describe an application", call -> describe(call, Wire.STATUS))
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
        return askAll(call, Wire.STATUS)
                .thenApply(all ->
                        Wire.response(all.list(id -> call.rights().may(AclOperation.DESCRIBE, AclResource.group(id)))));
    }

    private CompletionStage<HttpResponse> describe(Call call, String path) {
        return askAll(call, path)
                .thenApply(all -> Wire.response(all.describe(
                        id(call), topic -> call.rights().may(AclOperation.DESCRIBE, AclResource.topic(topic)))));
    }

    private CompletionStage<HttpResponse> stop(Call call) {
        return describe(call, Wire.STOP).thenApply(response -> response.withStatus(202));
    }

    private CompletionStage<HttpResponse> query(Call call) {
        StoreQuery query = StoreQuery.parse(Wire.parameters(call));
        return processes.ask(storeRequest(call, Wire.QUERY)).thenApply(answers -> {
            StoreAccess.require(call.rights(), answers);
            return Wire.response(merge(call, answers, query).json(query));
        });
    }

    private CompletionStage<HttpResponse> changes(Call call) {
        StoreQuery query = StoreQuery.parse(Wire.parameters(call));
        call.reserveStream();
        return processes.ask(storeRequest(call, Wire.QUERY).with("limit", "0")).thenCompose(answers -> {
            StoreAccess access = StoreAccess.require(call.rights(), answers);
            return processes
                    .follow(merge(call, answers, query).holder(), storeRequest(call, Wire.CHANGES))
                    .thenApply(access::whileAllowed);
        });
    }

    private static StoreResult merge(Call call, List<JsonNode> answers, StoreQuery query) {
        return new StoreResult(new Applications(answers).instancesOf(id(call)), query.allowStale());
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

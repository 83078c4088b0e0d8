package io.ottla.registry.api;

import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.registry.state.Refused;
import io.ottla.registry.state.Registration;
import io.ottla.registry.state.RegistryImage;
import io.ottla.schemas.JsonText;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Tests the compatibility of a schema without registering it. */
final class CompatibilityEndpoints {
    private static final int INVALID_SCHEMA = 42201;
    private static final String VERSIONS = "/compatibility/subjects/{subject}/versions";

    private final Answers answers;
    private final Registration registration;

    CompatibilityEndpoints(Answers answers) {
        this.answers = answers;
        this.registration = answers.registry().registration();
    }

    List<Endpoint> all() {
        return List.of(
                Endpoint.post(
                        VERSIONS, "Compares a schema with those that registering would compare it with", this::withAll),
                Endpoint.post(VERSIONS + "/{version}", "Compares a schema with one version", this::withOne));
    }

    private CompletionStage<HttpResponse> withAll(Call call) {
        return Bodies.object(call)
                .thenCompose(body -> answers.examine(
                        call,
                        image -> verdict(
                                call,
                                image,
                                body,
                                () -> registration.problems(
                                        image,
                                        Paths.subject(call),
                                        Bodies.content(body),
                                        Paths.flag(call, "normalize")))));
    }

    private CompletionStage<HttpResponse> withOne(Call call) {
        return Bodies.object(call)
                .thenCompose(body -> answers.examine(
                        call,
                        image -> verdict(
                                call,
                                image,
                                body,
                                () -> registration.problemsWith(
                                        image,
                                        Paths.subject(call),
                                        call.parameter("version"),
                                        Bodies.content(body),
                                        Paths.flag(call, "normalize")))));
    }

    private static JsonNode verdict(Call call, RegistryImage image, ObjectNode body, Supplier<List<String>> check) {
        SubjectRights.requireComparable(call, image, body);
        List<String> problems;
        try {
            problems = check.get();
        } catch (Refused refused) {
            if (refused.refusal().code() != INVALID_SCHEMA || !Paths.flag(call, "verbose")) {
                throw refused;
            }
            problems = List.of(refused.refusal().message());
        }
        ObjectNode result = JsonText.object().put("is_compatible", problems.isEmpty());
        if (Paths.flag(call, "verbose")) {
            result.set("messages", Documents.texts(problems));
        }
        return result;
    }
}

package io.ottla.registry.api;

import akka.http.javadsl.model.HttpMethods;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.registry.state.Refused;
import io.ottla.registry.state.Registration;
import io.ottla.registry.state.SchemaContent;
import io.ottla.registry.state.SubjectName;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.Reference;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.TagChange;
import io.ottla.schemas.Tagged;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.RequestText;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads request bodies. Unknown fields are ignored. Numbers and strings are converted to the type of their field. */
final class Bodies {
    private Bodies() {}

    /** Refuses bodies that are not JSON by their own account. */
    static void requireKnownType(Call call) {
        boolean hasBody = call.request().method().equals(HttpMethods.POST)
                || call.request().method().equals(HttpMethods.PUT);
        boolean known = call.type()
                .map(type -> RegistryTypes.REQUESTS.contains(type.mainType() + "/" + type.subType()))
                .orElse(true);
        if (hasBody && !known) {
            throw HttpError.of(415, "HTTP 415 Unsupported Media Type");
        }
    }

    /** The object in the body; fails with a refusal if there is none. */
    static CompletionStage<ObjectNode> object(Call call) {
        return call.body().thenApply(Bodies::parsed);
    }

    private static ObjectNode parsed(ByteString bytes) {
        try {
            if (JsonText.parse(RequestText.of(bytes)) instanceof ObjectNode object) {
                convertStringMaps(object);
                return object;
            }
        } catch (InvalidSchema e) {
            throw HttpError.of(400, "Unexpected request body: " + e.getMessage());
        }
        throw HttpError.of(400, "The request body must be a JSON object");
    }

    /** What a body says about a schema. */
    static SchemaContent content(ObjectNode body) {
        String typeName = body.path("schemaType").asText("AVRO");
        SchemaType type =
                SchemaType.named(typeName).orElseThrow(() -> Refused.invalidSchema("Invalid schema type " + typeName));
        JsonNode text = body.path("schema");
        if (text.isContainerNode()) {
            throw HttpError.of(400, "The field schema must be a string that holds the schema's text");
        }
        return new SchemaContent(
                type,
                text.asText(""),
                references(body.path("references")),
                document(body, "metadata"),
                document(body, "ruleSet"));
    }

    private static List<Reference> references(JsonNode list) {
        List<Reference> result = new ArrayList<>();
        list.forEach(reference -> {
            String name = reference.path("name").asText("");
            String subject = reference.path("subject").asText("");
            OptionalInt version = integer(reference.path("version"));
            if (!reference.hasNonNull("name") || subject.isEmpty() || version.isEmpty()) {
                throw Refused.invalidSchema("a reference needs name, subject and version: " + reference);
            }
            result.add(new Reference(name, subject, version.getAsInt()));
        });
        return result;
    }

    static @Nullable JsonNode document(ObjectNode body, String field) {
        JsonNode value = body.path(field);
        if (value.isMissingNode() || value.isNull()) {
            return null;
        }
        if (!value.isObject()) {
            throw HttpError.of(400, "The field " + field + " must be an object");
        }
        return value;
    }

    /** A request to register what the body says. */
    static Registration.Request registration(
            SubjectName subject, ObjectNode body, boolean normalize, List<Tagged> propagated) {
        TagChange tags = TagBodies.change(body, "schemaTagsToAdd", "schemaTagsToRemove");
        return new Registration.Request(
                subject,
                content(body),
                positive(body.path("id")),
                positive(body.path("version")),
                normalize,
                new TagChange(
                        Stream.concat(propagated.stream(), tags.added().stream())
                                .toList(),
                        tags.removed()));
    }

    /** Clients send 0 or -1 where they mean none. */
    static OptionalInt positive(JsonNode number) {
        return integer(number).stream().filter(value -> value > 0).findFirst();
    }

    private static OptionalInt integer(JsonNode value) {
        if (value.canConvertToInt()) {
            return OptionalInt.of(value.intValue());
        }
        String text = value.asText("").strip();
        try {
            return text.isEmpty() && !value.isContainerNode()
                    ? OptionalInt.empty()
                    : OptionalInt.of(Integer.parseInt(text));
        } catch (NumberFormatException e) {
            throw HttpError.of(400, "An id or version must be a 32-bit integer, not " + value);
        }
    }

    /** Metadata properties and rule parameters are strings. */
    private static void convertStringMaps(ObjectNode body) {
        Stream.of("properties", "params")
                .flatMap(name -> body.findValues(name).stream())
                .flatMap(JsonNode::propertyStream)
                .filter(member ->
                        member.getValue().isNumber() || member.getValue().isBoolean())
                .forEach(member ->
                        member.setValue(TextNode.valueOf(member.getValue().asText())));
    }
}

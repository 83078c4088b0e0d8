package io.ottla.serdes.registry;

import static io.ottla.serdes.registry.RegistryConnection.encode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.schemas.LruCache;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A client of the Schema Registry's HTTP API. */
public final class HttpRegistry implements RegistryClient {

    private final RegistryConnection connection;

    /** Text and details of a schema come in one response, and callers ask for one right after the other. */
    private final LruCache<String, JsonNode> recent = new LruCache<>(8);

    /**
     * A client of these addresses.
     *
     * @param authorization the value of the Authorization header, if there is to be one
     */
    public HttpRegistry(
            List<URI> addresses, Optional<String> authorization, Duration connectWithin, Duration answerWithin) {
        this(new RegistryConnection(
                addresses, new RegistryCredentials(authorization, Optional.empty()), connectWithin, answerWithin));
    }

    /** A client that sends its requests over this connection. */
    public HttpRegistry(RegistryConnection connection) {
        this.connection = connection;
    }

    @Override
    public RegisteredSchema register(String subject, SchemaText schema, boolean normalize) {
        JsonNode answer = post("/subjects/" + encode(subject) + "/versions?normalize=" + normalize, schema);
        // Servers before version 7.5 answer the id alone.
        int version = answer.path("version").asInt(-1);
        return new RegisteredSchema(require(answer, "id").path("id").asInt(), version, schema, guid(answer));
    }

    @Override
    public RegisteredSchema lookup(String subject, SchemaText schema, boolean normalize) {
        return registered(post("/subjects/" + encode(subject) + "?normalize=" + normalize, schema));
    }

    @Override
    public SchemaText byId(String subject, int id) {
        return schema(getRecent(idPath(subject, id)), subject);
    }

    @Override
    public SchemaText byGuid(UUID guid) {
        return schema(getRecent("/schemas/guids/" + guid), "");
    }

    @Override
    public RegisteredSchema latest(String subject) {
        return registered(get("/subjects/" + encode(subject) + "/versions/latest"));
    }

    @Override
    public RegisteredSchema version(String subject, int version) {
        return registered(get("/subjects/" + encode(subject) + "/versions/" + version + "?deleted=true"));
    }

    @Override
    public RegisteredSchema latestWithMetadata(String subject, Map<String, String> properties) {
        StringJoiner query = new StringJoiner("&");
        properties.forEach((key, value) -> query.add("key=" + encode(key) + "&value=" + encode(value)));
        return registered(get("/subjects/" + encode(subject) + "/metadata?" + query));
    }

    @Override
    public int idOf(String subject, UUID guid) {
        String context = Contexts.of(subject);
        for (JsonNode entry : get("/schemas/guids/" + guid + "/ids")) {
            if (entry.path("context").asText().equals(context)) {
                return entry.path("id").asInt();
            }
        }
        throw new RegistryException(40403, "Schema " + guid + " not found in context " + context);
    }

    @Override
    public SchemaDetails details(String subject, int id) {
        return detailsOf(getRecent(idPath(subject, id)));
    }

    @Override
    public SchemaDetails details(UUID guid) {
        return detailsOf(getRecent("/schemas/guids/" + guid));
    }

    private JsonNode getRecent(String path) {
        return recent.get(path, _ -> require(get(path), "schema"));
    }

    private static SchemaDetails detailsOf(JsonNode answer) {
        return new SchemaDetails(guid(answer), answer.get("ruleSet"), answer.get("metadata"));
    }

    private static String idPath(String subject, int id) {
        return "/schemas/ids/" + id + "?fetchMaxId=false&subject=" + encode(subject);
    }

    private JsonNode get(String path) {
        return connection.get(path);
    }

    private JsonNode post(String path, SchemaText schema) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("schema", schema.text());
        if (schema.kind() != SchemaKind.AVRO) {
            body.put("schemaType", schema.kind().name());
        }
        schema.references()
                .forEach(reference -> body.withArray("references")
                        .addObject()
                        .put("name", reference.name())
                        .put("subject", reference.subject())
                        .put("version", reference.version()));
        return connection.post(path, body);
    }

    private static RegisteredSchema registered(JsonNode answer) {
        return new RegisteredSchema(
                answer.path("id").asInt(), answer.path("version").asInt(), schema(answer, ""), guid(answer));
    }

    private static JsonNode require(JsonNode answer, String field) {
        if (!answer.hasNonNull(field)) {
            throw new RegistryException(
                    RegistryException.UNREACHABLE,
                    "the answer has no " + field + ", so it is not a schema registry's; check the registry's URL");
        }
        return answer;
    }

    /** Servers before version 8 return no guid. */
    private static @Nullable UUID guid(JsonNode answer) {
        try {
            return answer.path("guid").isTextual()
                    ? UUID.fromString(answer.path("guid").textValue())
                    : null;
        } catch (IllegalArgumentException e) {
            throw new RegistryException(
                    "the schema registry returned an invalid guid: "
                            + answer.path("guid").textValue(),
                    e);
        }
    }

    /** References are relative to the context of their schema; the result names that context. */
    private static SchemaText schema(JsonNode answer, String askedSubject) {
        String context = Contexts.of(answer.path("subject").asText(askedSubject));
        String kind = answer.path("schemaType").asText(SchemaKind.AVRO.name());
        List<SchemaReference> references = new ArrayList<>();
        answer.path("references")
                .forEach(reference -> references.add(new SchemaReference(
                        reference.path("name").asText(),
                        Contexts.qualify(context, reference.path("subject").asText()),
                        reference.path("version").asInt())));
        return new SchemaText(
                SchemaKind.valueOf(kind.toUpperCase(Locale.ROOT)),
                require(answer, "schema").path("schema").asText(),
                references);
    }
}

package io.ottla.server.cli.apply.cluster;

import static io.ottla.clients.KafkaResults.result;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.registry.state.Config;
import io.ottla.registry.state.SubjectName;
import io.ottla.schemas.Reference;
import io.ottla.serdes.registry.RegistryConnection;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Schema;
import io.ottla.server.cli.apply.state.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The requests about subjects. The subject without a name has the registry's own settings. */
record Subjects(Target target) {
    Set<String> names() {
        return target.registry(open -> open.get("/subjects?subjectPrefix=" + RegistryConnection.encode(":*:")))
                .valueStream()
                .map(JsonNode::asText)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether Ottla's registry is still without its topic. Any question would create that, and no link could mirror it then. */
    boolean isUnused() {
        try {
            var _ = result(
                    target.admin().describeTopics(List.of(LinkSettings.SCHEMAS)).allTopicNames());
            return false;
        } catch (UnknownTopicOrPartitionException absent) {
            return new LinkAdmin(target.admin()).isOttla();
        } catch (AuthorizationException hidden) {
            return false;
        }
    }

    /** The subjects that refer to a version of this one. A schema whose subjects are hidden stands with its id. */
    Set<String> referrers(Item subject) {
        String context = RegistryConnection.encode(
                SubjectName.of(subject.name()).ofContext().qualified());
        Set<String> names = new TreeSet<>();
        for (Schema schema : subject.versions()) {
            for (String id : texts(versions(subject.name()) + "/" + schema.version() + "/referencedby")) {
                List<String> users = Target.unlessDenied(
                                () -> texts("/schemas/ids/" + id + "/subjects?subject=" + context))
                        .orElse(List.of());
                names.addAll(users.isEmpty() ? List.of("the schema with the id " + id) : users);
            }
        }
        return names;
    }

    private List<String> texts(String path) {
        return target.find(path).stream()
                .flatMap(JsonNode::valueStream)
                .map(JsonNode::asText)
                .toList();
    }

    /** Whether the caller may list a subject, which need not exist. */
    boolean isVisible(String subject) {
        return Target.unlessDenied(() -> target.find(versions(subject))).isPresent();
    }

    /** The subject's own settings, or those in force. */
    Map<String, Value> settings(String subject, boolean inherited) {
        Map<String, Value> settings = new HashMap<>();
        target.find(path("/config", subject) + "?defaultToGlobal=" + inherited)
                .ifPresent(config -> RegistryCopy.settings(Config.of(config))
                        .forEach((name, text) -> settings.put(name, Value.of(text))));
        return settings;
    }

    String mode(String subject) {
        return target.find(path("/mode", subject) + "?defaultToGlobal=true")
                .map(mode -> mode.path("mode").asText())
                .orElse("");
    }

    List<Schema> schemas(String subject) {
        return target.find(versions(subject)).stream()
                .flatMap(JsonNode::valueStream)
                .map(number -> schema(target.registry(open -> open.get(versions(subject) + "/" + number.asInt()))))
                .toList();
    }

    private static Schema schema(JsonNode version) {
        Map<String, Schema.Target> references = new LinkedHashMap<>();
        version.path("references")
                .forEach(one -> references.put(
                        one.path("name").asText(),
                        new Schema.Target(
                                one.path("subject").asText(),
                                one.path("version").asInt())));
        Map<String, String> contract = new TreeMap<>();
        Schema.CONTRACT.stream()
                .filter(version::hasNonNull)
                .forEach(key -> contract.put(key, version.path(key).toString()));
        return new Schema(
                version.path("schemaType").asText("AVRO"),
                version.path("schema").asText(),
                references,
                contract,
                version.path("version").asInt(),
                "",
                "");
    }

    /** Gives the subject exactly these settings. A request can only add some, so {@code clear} deletes all first. */
    void configure(String subject, Map<String, String> settings, boolean clear) {
        if (clear) {
            target.registry(open -> open.delete(path("/config", subject)));
        }
        if (!settings.isEmpty()) {
            ObjectNode document = RegistryCopy.document(settings);
            Optional.ofNullable(document.remove(Config.LEVEL))
                    .ifPresent(mode -> document.set(Item.COMPATIBILITY, mode));
            target.registry(open -> open.put(path("/config", subject), document));
        }
    }

    /** Returns the version's number. */
    int register(Item subject, Schema schema, List<Reference> references) {
        ObjectNode request = RegistryCopy.document(schema.contract())
                .put("schemaType", schema.type())
                .put("schema", schema.text());
        ArrayNode list = request.putArray("references");
        references.forEach(one -> list.addObject()
                .put("name", one.name())
                .put("subject", one.subject())
                .put("version", one.version()));
        boolean ownMode = !schema.compatibility().isEmpty();
        if (ownMode) {
            configure(subject.name(), Map.of(Item.COMPATIBILITY, schema.compatibility()), false);
        }
        try {
            JsonNode answer = target.registry(open -> open.post(versions(subject.name()), request));
            return (answer.has("version")
                            ? answer
                            : target.registry(open -> open.post(path("/subjects", subject.name()), request)))
                    .path("version")
                    .asInt();
        } finally {
            if (ownMode) {
                configure(subject.name(), subject.texts(), true);
            }
        }
    }

    /** A soft delete, after which records can still be decoded. */
    void delete(Item subject) {
        if (!subject.settings().isEmpty()) {
            configure(subject.name(), Map.of(), true);
        }
        if (!subject.versions().isEmpty()) {
            target.registry(open -> open.delete(path("/subjects", subject.name())));
        }
    }

    private static String versions(String subject) {
        return path("/subjects", subject) + "/versions";
    }

    private static String path(String collection, String subject) {
        return subject.isEmpty() ? collection : collection + "/" + RegistryConnection.encode(subject);
    }
}

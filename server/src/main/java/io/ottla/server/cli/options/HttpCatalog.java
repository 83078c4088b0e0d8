package io.ottla.server.cli.options;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.records.SchemaCatalog;
import io.ottla.schemas.Fingerprint;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.Reference;
import io.ottla.schemas.SchemaType;
import io.ottla.serdes.SchemaSources;
import io.ottla.serdes.registry.HttpRegistry;
import io.ottla.serdes.registry.RegistryClient;
import io.ottla.serdes.registry.RegistryConnection;
import io.ottla.serdes.registry.RegistryException;
import io.ottla.serdes.registry.SchemaDetails;
import io.ottla.serdes.registry.SchemaText;
import io.ottla.server.cli.command.CommandFailure;
import java.util.Comparator;
import java.util.List;
import java.util.Map.Entry;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/** The schemas of a registry that is reached over HTTP. */
record HttpCatalog(RegistryAddress address, ClusterOptions cluster) implements SchemaCatalog {
    @Override
    public Entry byId(String subject, int id) {
        return find("schema " + id, connection -> entry(connection, subject, id));
    }

    @Override
    public Entry byGuid(String subject, UUID guid) {
        return find(
                "schema " + guid,
                connection -> entry(connection, subject, new HttpRegistry(connection).idOf(subject, guid)));
    }

    @Override
    public Entry latest(String subject) {
        return find(
                "subject " + subject,
                connection -> entry(
                        connection,
                        subject,
                        new HttpRegistry(connection).latest(subject).id()));
    }

    @Override
    public Entry version(String subject, int version) {
        String path = "/subjects/" + RegistryConnection.encode(subject) + "/versions/" + version;
        return find(
                "version " + version + " of " + subject,
                connection -> entry(
                        connection, subject, connection.get(path).path("id").asInt()));
    }

    @Override
    public List<Version> newest(String subject, boolean deletedToo, int most) {
        String path = "/subjects/" + RegistryConnection.encode(subject) + "/versions";
        return find(
                "subject " + subject,
                connection -> connection
                        .get(path + "?deleted=" + deletedToo)
                        .valueStream()
                        .map(JsonNode::asInt)
                        .sorted(Comparator.reverseOrder())
                        .limit(most)
                        .map(version -> new Version(
                                version,
                                connection
                                        .get(path + "/" + version + "?deleted=true")
                                        .path("id")
                                        .asInt()))
                        .toList());
    }

    @Override
    public String aliased(String subject) {
        try {
            String alias = find(
                            "configuration",
                            connection -> connection.get("/config/" + RegistryConnection.encode(subject)))
                    .path("alias")
                    .asText("");
            return alias.isEmpty() ? subject : alias;
        } catch (Missing none) {
            return subject;
        }
    }

    @Override
    public List<String> namesakes(String subject) {
        String path = "/subjects?deleted=true&subjectPrefix=" + RegistryConnection.encode(":*:" + subject);
        return find("subject " + subject, connection -> connection.get(path))
                .valueStream()
                .map(JsonNode::asText)
                .filter(name -> name.equals(subject) || name.endsWith(":" + subject))
                .toList();
    }

    private <T> T find(String what, Function<RegistryConnection, T> lookup) {
        try {
            return address.send(cluster, lookup);
        } catch (CommandFailure failure) {
            // The registry's own codes have five digits. A plain 404 is from another kind of server.
            if (failure.getCause() instanceof RegistryException refusal && refusal.errorCode() / 100 == 404) {
                throw new Missing("there is no " + what);
            }
            if (failure.getCause() instanceof RegistryException refusal
                    && (refusal.errorCode() == 403 || refusal.errorCode() / 100 == 403)) {
                throw new Missing(String.valueOf(refusal.getMessage()), true);
            }
            throw new Unavailable(String.valueOf(failure.getMessage()), failure);
        }
    }

    private static Entry entry(RegistryConnection connection, String subject, int id) {
        RegistryClient registry = new HttpRegistry(connection);
        SchemaText schema = registry.byId(subject, id);
        SchemaDetails details = registry.details(subject, id);
        SchemaType type = SchemaType.valueOf(schema.kind().name());
        List<NamedSchema> sources = SchemaSources.named(schema, registry);
        List<Reference> references = schema.references().stream()
                .map(one -> new Reference(one.name(), one.subject(), one.version()))
                .toList();
        boolean fromLevel1 = Fingerprint.of(type, schema.text(), references, details.metadata(), details.ruleSet())
                .equals(details.guid());
        SortedMap<String, Integer> versions = new TreeMap<>();
        connection
                .get("/schemas/ids/" + id + "/versions?deleted=true&subject=" + RegistryConnection.encode(subject))
                .forEach(use -> versions.merge(
                        use.path("subject").asText(), use.path("version").asInt(), Math::max));
        return new Entry(id, type, schema.text(), sources, details.ruleSet(), fromLevel1, versions);
    }
}

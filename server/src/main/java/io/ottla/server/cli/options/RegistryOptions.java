package io.ottla.server.cli.options;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.serdes.registry.RegistryConnection;
import io.ottla.server.cli.command.UsageError;
import java.util.function.Function;
import picocli.CommandLine.Mixin;

/** The options that select a schema registry, and the requests to it. */
public final class RegistryOptions {

    @Mixin
    private RegistryAddress address;

    @Mixin
    private CredentialOptions credentials;

    public JsonNode get(String path) {
        return send(connection -> connection.get(path));
    }

    public JsonNode delete(String path) {
        return send(connection -> connection.delete(path));
    }

    public JsonNode post(String path, JsonNode body) {
        return send(connection -> connection.post(path, body));
    }

    public JsonNode put(String path, JsonNode body) {
        return send(connection -> connection.put(path, body));
    }

    /** The cluster of that registry. */
    public ClusterName name() {
        return address.name(credentials);
    }

    /** A name as one segment of a path. An empty one is refused, because that path names the whole collection. */
    public static String part(String name) {
        if (name.isEmpty()) {
            throw new UsageError("a name is empty; check the variables in the command");
        }
        return RegistryConnection.encode(name);
    }

    private JsonNode send(Function<RegistryConnection, JsonNode> request) {
        return address.send(credentials, credentials.brokers(), request);
    }
}

package io.ottla.server.cli.options;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.command.CommandFailure;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Selects the HTTP port that a command of Connect, Streams or links calls. */
public final class ConnectOptions {
    @Mixin
    private HttpPortOptions port;

    @Mixin
    private CredentialOptions credentials;

    @Spec
    private CommandSpec command;

    private boolean warned;

    public JsonNode get(String path) {
        return send("GET", path, "");
    }

    public JsonNode send(String method, String path, String body) {
        return send("Connect API", method, path, body);
    }

    public JsonNode send(String api, String method, String path, String body) {
        JsonService service = service(api);
        return service.json(service.send(method, path, body));
    }

    public JsonService service(String name) {
        return port.service(name, address(), credentials);
    }

    /** The cluster of that port. */
    public ClusterName name() {
        return new ClusterName(
                credentials.profile().filter(name -> port.typed().isEmpty()),
                address(),
                () -> ClusterName.in(get(ClusterName.SESSION)));
    }

    private String address() {
        Optional<String> named = port.typed().or(() -> credentials.address(Profiles.URL, credentials.brokers()));
        if (named.isEmpty()
                && credentials.profile().isPresent()
                && credentials
                        .brokers()
                        .filter(ClusterOptions.DEFAULT_BOOTSTRAP::equals)
                        .isEmpty()) {
            throw new CommandFailure(
                    "the profile '" + credentials.profile().get() + "' has no URL for its brokers; give --url URL");
        }
        String address = credentials.url(named.orElse(null));
        if (named.isEmpty() && !warned) {
            warned = true;
            credentials
                    .brokers()
                    .filter(brokers -> !BrokerProbe.isLoopback(brokers))
                    .ifPresent(brokers -> command.commandLine()
                            .getErr()
                            .println("ottla: asking " + address + ", although the client config names the brokers at "
                                    + brokers + "; choose a node with --url URL"));
        }
        return address;
    }

    public static String path(String connector) {
        return "/connectors/" + RegistryOptions.part(connector);
    }
}

package io.ottla.server.cli.options;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Selects the HTTP port that a command of Connect, Streams or links calls. */
public final class ConnectOptions {
    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "The HTTP port of any node (default: http://127.0.0.1:8080, or https with TLS settings).")
    private @Nullable String url;

    @Option(
            names = "--http-config",
            paramLabel = "FILE",
            description = "Credentials and trust, in the format of --registry-config.")
    private @Nullable Path config;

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
        String address = credentials.url(url);
        if (url == null && !warned) {
            warned = true;
            credentials
                    .brokers()
                    .filter(brokers -> !BrokerProbe.isLoopback(brokers))
                    .ifPresent(brokers -> command.commandLine()
                            .getErr()
                            .println("ottla: asking " + address + ", although the client config names the brokers at "
                                    + brokers + "; choose a node with --url URL"));
        }
        return new JsonService(name, "--url", address, credentials.forHttp(address, config));
    }

    public static String path(String connector) {
        return "/connectors/" + RegistryOptions.part(connector);
    }
}

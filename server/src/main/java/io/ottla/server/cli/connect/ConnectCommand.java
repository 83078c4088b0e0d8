package io.ottla.server.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.Confirmation;
import io.ottla.server.cli.options.ConnectOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.JsonOutput;
import io.ottla.server.cli.output.OutputOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code connect} commands. Each is one call of the REST API. */
@Command(name = "connect", description = "Create, inspect and control connectors.")
public final class ConnectCommand extends CommandGroup {
    private final Console console;

    public ConnectCommand(Console console) {
        this.console = console;
    }

    @Command(name = "plugins", description = "List the installed connector plugins.")
    void plugins(
            @Mixin ConnectOptions api,
            @Mixin OutputOptions output,
            @Option(names = "--all", description = "Include converters, transforms and predicates.") boolean all) {
        JsonNode plugins = api.get("/connector-plugins?connectorsOnly=" + !all);
        output.print(console.out(), plugins, ConnectTables.plugins(plugins)::print);
    }

    @Command(name = "list", description = "List the connectors.")
    void list(@Mixin ConnectOptions api, @Mixin OutputOptions output) {
        List<JsonNode> statuses = statuses(api);
        output.print(console.out(), statuses, ConnectTables.list(statuses)::print);
    }

    @Command(name = "create", description = "Create a connector.")
    void create(
            @Mixin ConnectOptions api,
            @Mixin OwnerOption owner,
            @Parameters(paramLabel = "FILE", description = "Its settings, as JSON or properties.") Path file) {
        console.out()
                .println("created connector "
                        + api.send("POST", "/connectors" + owner.query(), ConnectFiles.connector(file))
                                .path("name")
                                .asText());
    }

    @Command(name = "edit", description = "Change a connector's settings. It restarts with them.")
    void edit(@Mixin Named connector, @Mixin ConnectorEdit edit) {
        console.out().println(edit.apply(connector.api, connector.name));
    }

    @Command(name = "status", description = "Show the state, progress and last error of each task.")
    void status(
            @Mixin ConnectOptions api,
            @Mixin OutputOptions output,
            @Parameters(arity = "0..1", paramLabel = "NAME", description = "The connector (default: all).") @Nullable
                    String name) {
        List<JsonNode> statuses =
                name == null ? statuses(api) : List.of(api.get(ConnectOptions.path(name) + "/status?progress=true"));
        output.print(console.out(), statuses, ConnectTables.status(statuses)::print);
    }

    @Command(name = "restart", description = "Restart a connector and its tasks.")
    void restart(
            @Mixin Named connector,
            @Option(names = "--failed", description = "Restart only what has failed.") boolean failed) {
        change(connector, "POST", "/restart?includeTasks=true&onlyFailed=" + failed, "restarting");
    }

    @Command(name = "pause", description = "Pause a connector and keep its tasks.")
    void pause(@Mixin Named connector) {
        change(connector, "PUT", "/pause", "pausing");
    }

    @Command(name = "resume", description = "Resume a paused or stopped connector.")
    void resume(@Mixin Named connector) {
        change(connector, "PUT", "/resume", "resuming");
    }

    @Command(name = "stop", description = "End a connector's tasks and keep its settings.")
    void stop(@Mixin Named connector) {
        change(connector, "PUT", "/stop", "stopping");
    }

    @Command(name = "start", description = "Start the connectors that a link has copied, after its failover.")
    void start(@Mixin ConnectOptions api) {
        JsonNode answer = api.send("POST", "/connector-standby/start", "");
        console.out()
                .println(
                        answer.path("started").asBoolean()
                                ? "starting the connectors"
                                : "no connector waits for a start");
        answer.path("without_owner")
                .forEach(name -> console.err()
                        .println(
                                "warning: " + name.asText() + " fails until its owner runs 'connect edit --own' here"));
    }

    @Command(name = "delete", description = "Delete a connector and keep its offsets.")
    void delete(@Mixin Named connector) {
        connector.api.name().announce(console);
        change(connector, "DELETE", "", "deleted");
    }

    @Command(name = "offsets", description = "Print a connector's offsets as JSON, or change those of a stopped one.")
    void offsets(
            @Mixin Named connector,
            @Option(names = "--alter", paramLabel = "FILE", description = "Set the offsets in this file.") @Nullable
                    Path file,
            @Option(names = "--reset", description = "Delete all its offsets.") boolean reset,
            @Mixin Confirmation confirmation) {
        if (file != null && reset) {
            throw new UsageError("use either --alter or --reset");
        }
        if (reset) {
            confirmation.require(
                    console,
                    connector.api.name(),
                    "The offsets of " + connector.name + " will be lost. It then starts as a new connector does.",
                    connector.name);
        } else if (file != null) {
            connector.api.name().announce(console);
        }
        if (file == null && !reset) {
            JsonOutput.print(console.out(), connector.send("GET", "/offsets", ""));
            return;
        }
        String body = file == null ? "" : ConnectFiles.read(file).toString();
        console.out()
                .println(connector
                        .send(reset ? "DELETE" : "PATCH", "/offsets", body)
                        .path("message")
                        .asText());
    }

    private void change(Named connector, String method, String suffix, String verb) {
        connector.send(method, suffix, "");
        console.out().println(verb + " connector " + connector.name);
    }

    private static List<JsonNode> statuses(ConnectOptions api) {
        List<JsonNode> statuses = new ArrayList<>();
        api.get("/connectors?expand=status&progress=true").forEach(connector -> statuses.add(connector.path("status")));
        return statuses;
    }

    /** The arguments that select one connector. */
    static final class Named {
        @Mixin
        private ConnectOptions api;

        @Parameters(paramLabel = "NAME", description = "The connector.")
        private String name;

        JsonNode send(String method, String suffix, String body) {
            return api.send(method, ConnectOptions.path(name) + suffix, body);
        }
    }
}

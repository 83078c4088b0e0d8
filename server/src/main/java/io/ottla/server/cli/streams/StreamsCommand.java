package io.ottla.server.cli.streams;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.options.ConnectOptions;
import io.ottla.server.cli.options.RegistryOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code streams} commands that call a node. */
@Command(name = "streams", description = "Run, inspect, stop and reset Kafka Streams applications.")
public final class StreamsCommand extends CommandGroup {
    private final Console console;

    public StreamsCommand(Console console) {
        this.console = console;
    }

    @Command(name = "list", description = "List the running applications.")
    void list(@Mixin ConnectOptions node, @Mixin OutputOptions output) {
        JsonNode answer = call(node, "GET", "");
        output.print(
                console.out(),
                answer,
                table(answer.path("applications"), "id", "state", "lag", "restarts", "reason")::print);
    }

    @Command(name = "describe", description = "Show the instances, tasks and stores of an application.")
    void describe(
            @Mixin ConnectOptions node,
            @Mixin OutputOptions output,
            @Parameters(paramLabel = "ID", description = "Its application.id.") String id) {
        JsonNode answer = call(node, "GET", "/" + RegistryOptions.part(id));
        output.print(console.out(), answer, out -> {
            table(answer.path("instances"), "node", "pid", "state", "lag", "restarts", "reason", "last_error")
                    .print(out);
            for (JsonNode instance : answer.path("instances")) {
                out.println("\ntasks of process " + instance.path("pid") + " beside node " + instance.path("node"));
                table(instance.path("tasks"), "id", "state", "lag").print(out);
            }
            out.println("\nstores: " + answer.path("stores"));
        });
    }

    @Command(name = "stop", description = "Stop all instances of an application. Offsets and state stay.")
    void stop(
            @Mixin ConnectOptions node, @Parameters(paramLabel = "ID", description = "Its application.id.") String id) {
        if (!call(node, "DELETE", "/" + RegistryOptions.part(id))
                .path("unreachable")
                .isEmpty()) {
            throw new CommandFailure("the instances of " + id + " that answered are stopping, but others may still run;"
                    + " repeat the command when they can be reached, or end their processes");
        }
        console.out().println("stopping application " + id);
    }

    private JsonNode call(ConnectOptions node, String method, String path) {
        JsonNode answer = node.send("Streams API", method, "/streams/applications" + path, "");
        answer.path("unreachable").forEach(reason -> console.err().println("ottla: " + reason.asText()));
        return answer;
    }

    private static Table table(JsonNode rows, String... fields) {
        Table table = new Table(
                Stream.of(fields).map(field -> field.toUpperCase(Locale.ROOT)).toArray(String[]::new));
        rows.forEach(row -> table.row(
                Stream.of(fields).map(field -> row.path(field).asText()).toArray()));
        return table;
    }
}

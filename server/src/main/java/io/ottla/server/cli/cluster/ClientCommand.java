package io.ottla.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.options.ConnectOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ottla client list}: the console's page Clients. */
@Command(name = "client", description = "Show who makes the load.")
public final class ClientCommand extends CommandGroup {
    public static CommandLine tree(Console console) {
        return new CommandLine(new ClientCommand()).addSubcommand(new ListCommand(console));
    }

    @Command(name = "list", description = "List the clients of both ports by their load in the last minute.")
    private static final class ListCommand implements Callable<Integer> {
        private final Console console;

        @Mixin
        private ConnectOptions api;

        @Mixin
        private OutputOptions output;

        ListCommand(Console console) {
            this.console = console;
        }

        @Override
        public Integer call() {
            JsonNode answer = ClusterHealthCommand.askConsole(api, "clients", "data");
            JsonNode clients = answer.path("data");
            output.print(console.out(), clients, out -> table(clients).print(out));
            if (!answer.path("silent_nodes").isEmpty()) {
                console.err()
                        .println("The figures are partial. These nodes do not tell theirs: "
                                + answer.path("silent_nodes"));
            }
            return 0;
        }

        private static Table table(JsonNode clients) {
            Table table = new Table(
                    "USER",
                    "CLIENT",
                    "PORT",
                    "IN/S",
                    "OUT/S",
                    "REQUESTS/S",
                    "ERRORS/S",
                    "THROTTLED-MS/S",
                    "ADDRESS",
                    "SOFTWARE");
            for (JsonNode client : clients) {
                JsonNode rates = client.path("per_second");
                table.row(
                        client.path("user").asText(),
                        orDash(client.path("client_id").asText()),
                        client.path("port").asText(),
                        Words.bytes(rates.path("bytes_in").asLong()),
                        Words.bytes(rates.path("bytes_out").asLong()),
                        String.format(
                                Locale.ROOT, "%.1f", rates.path("requests").asDouble()),
                        String.format(Locale.ROOT, "%.1f", rates.path("errors").asDouble()),
                        rates.path("throttled_ms").asLong(),
                        list(client.path("addresses")),
                        list(client.path("software")));
            }
            return table;
        }

        private static String list(JsonNode texts) {
            return orDash(Words.commas(texts.valueStream().map(JsonNode::asText).toList()));
        }

        private static String orDash(String text) {
            return text.isEmpty() ? "-" : text;
        }
    }
}

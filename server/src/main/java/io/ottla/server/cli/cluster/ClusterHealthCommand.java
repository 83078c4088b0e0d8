package io.ottla.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.ClusterName;
import io.ottla.server.cli.options.ConnectOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ottla cluster health}: the problems of the console's overview. */
@Command(name = "health", description = "List what is wrong with the cluster. The exit code is 1 if anything is.")
final class ClusterHealthCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ConnectOptions api;

    @Mixin
    private OutputOptions output;

    ClusterHealthCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        JsonNode answer = askConsole(api, "problems", "problems");
        JsonNode problems = answer.path("problems");
        ClusterName.in(answer)
                .ifPresent(name -> console.err().println(api.name().called(name).sentence()));
        output.print(console.out(), problems, out -> print(out, problems));
        return problems.isEmpty() ? 0 : 1;
    }

    /** The answer of one of the console's endpoints, which has a list in this field. */
    static JsonNode askConsole(ConnectOptions api, String subject, String field) {
        String advice = "this HTTP port has no list of " + subject + "; name a node with the role console in --url";
        JsonNode answer;
        try {
            answer = api.send("console API", "GET", "/console/api/" + subject, "");
        } catch (CommandFailure e) {
            throw String.valueOf(e.getMessage()).contains("(404)") ? new CommandFailure(advice, e) : e;
        }
        if (!answer.path(field).isArray()) {
            throw new CommandFailure(advice);
        }
        return answer;
    }

    private static void print(PrintStream out, JsonNode problems) {
        if (problems.isEmpty()) {
            out.println("Nothing is wrong.");
        }
        for (JsonNode problem : problems) {
            String since = problem.hasNonNull("since")
                    ? " since "
                            + Instant.ofEpochMilli(problem.path("since").asLong())
                                    .truncatedTo(ChronoUnit.SECONDS)
                    : "";
            out.println(problem.path("severity").asText() + ": " + text(problem, "message") + since);
            out.println("  " + text(problem, "remedy"));
        }
    }

    /** Names and reasons come from users, so they must not control the terminal. */
    private static String text(JsonNode problem, String field) {
        return problem.path(field).asText().replaceAll("\\p{Cc}", " ");
    }
}

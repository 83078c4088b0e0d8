package io.ottla.server.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.RegistryOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Words;
import io.ottla.web.Json;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla schema compatibility [SUBJECT]}. */
@Command(name = "compatibility", description = "Show or change the compatibility mode of a subject, or the default.")
final class SchemaCompatibilityCommand implements Callable<Integer> {
    private static final String LEVEL = "compatibilityLevel";
    private static final List<String> LEVELS = List.of(
            "BACKWARD", "BACKWARD_TRANSITIVE", "FORWARD", "FORWARD_TRANSITIVE", "FULL", "FULL_TRANSITIVE", "NONE");

    private final Console console;

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private OutputOptions output;

    @Parameters(
            arity = "0..1",
            paramLabel = "SUBJECT",
            description = "The subject (default: all subjects without a compatibility mode of their own).")
    private Optional<String> subject;

    @Option(
            names = "--set",
            paramLabel = "MODE",
            description = "BACKWARD, FORWARD or FULL, each also with _TRANSITIVE, or NONE.")
    private Optional<String> level;

    @Option(names = "--unset", description = "Go back to the default.")
    private boolean unset;

    SchemaCompatibilityCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        Optional<String> wanted =
                level.map(text -> text.toUpperCase(Locale.ROOT).replace('-', '_'));
        if (wanted.isPresent() && (unset || !LEVELS.contains(wanted.get()))) {
            throw new UsageError(
                    unset ? "use either --set or --unset" : "--set takes one of " + String.join(", ", LEVELS));
        }
        String path = "/config"
                + subject.map(name -> "/" + RegistryOptions.part(name)).orElse("");
        if (wanted.isPresent()) {
            registry.put(path, Json.object().put("compatibility", wanted.get()));
        } else if (unset) {
            unsetLevel(path);
        }
        if (wanted.isPresent() || unset) {
            String scope = subject.map(name -> "compatibility mode of " + Words.oneLine(name))
                    .orElse("default compatibility mode of all subjects");
            registry.name().announce(console, (unset ? "Unset the " : "Set the ") + scope + ". ");
        }
        JsonNode config = registry.get(path + "?defaultToGlobal=true");
        output.print(
                console.out(), config, out -> out.println(config.path(LEVEL).asText()));
        return 0;
    }

    /** A deletion would also take the metadata and the rules. A configuration that stays inherits no level, so it gets the default's. */
    private void unsetLevel(String path) {
        if (registry.get(path).propertyStream().allMatch(field -> field.getKey().equals(LEVEL))) {
            registry.delete(path);
            return;
        }
        String inherited = subject.filter(name -> !name.endsWith(":"))
                .map(name -> name.replaceFirst("(?s)^(:[.][^:]*:)?.*", "$1"))
                .map(context -> registry.get("/config" + (context.isEmpty() ? "" : "/" + RegistryOptions.part(context))
                        + "?defaultToGlobal=true"))
                .map(config -> config.path(LEVEL).asText())
                .orElse("BACKWARD");
        registry.put(path, Json.object().put("compatibility", inherited));
        console.err()
                .println(
                        "The other settings stay. So the compatibility mode is a copy of the default, and does not follow its changes.");
    }
}

package io.ottla.server.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.RegistryOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla schema show SUBJECT}. */
@Command(name = "show", description = "Show a schema by subject or by id.")
final class SchemaShowCommand implements Callable<Integer> {
    /** They go to standard error, so that the output stays a schema file. */
    private static final List<String> PARTS = List.of("references", "metadata", "ruleSet");

    private final Console console;

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private OutputOptions output;

    @Parameters(arity = "0..1", paramLabel = "SUBJECT", description = "The subject.")
    private Optional<String> subject;

    @Option(
            names = "--version",
            paramLabel = "N",
            defaultValue = "latest",
            description = "Its version (default: latest).")
    private String version;

    @Option(names = "--id", paramLabel = "ID", description = "The schema id, instead of a subject.")
    private Optional<Integer> id;

    SchemaShowCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (subject.isPresent() == id.isPresent()) {
            throw new UsageError("give either SUBJECT or --id ID");
        }
        String path = id.isPresent()
                ? "/schemas/ids/" + id.get()
                : "/subjects/" + RegistryOptions.part(subject.get()) + "/versions/" + RegistryOptions.part(version);
        JsonNode schema = registry.get(path);
        output.print(
                console.out(),
                schema,
                out -> out.println(schema.path("schema").asText().stripTrailing()));
        if (!output.isJson()) {
            PARTS.stream()
                    .filter(part -> !schema.path(part).isEmpty())
                    .forEach(part -> console.err().println(part + ": " + schema.path(part)));
        }
        return 0;
    }
}

package io.ottla.server.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.options.RegistryOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Words;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ottla schema register SUBJECT FILE}. */
@Command(
        name = "register",
        description = "Register a schema under a subject, such as orders-value for a topic's values.")
final class SchemaRegisterCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private OutputOptions output;

    @Mixin
    private SchemaSource source;

    @Option(names = "--normalize", description = "Normalize the schema, such as the order of its properties.")
    private boolean normalize;

    SchemaRegisterCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        JsonNode registered = source.post(
                registry, "/subjects/" + source.subjectPart() + "/versions?normalize=" + normalize, console);
        output.print(
                console.out(),
                registered,
                out -> out.println("registered " + Words.oneLine(source.subject()) + " version "
                        + registered.path("version").asText() + " with id "
                        + registered.path("id").asText()));
        return 0;
    }
}

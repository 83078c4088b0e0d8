package io.ottla.server.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.ottla.server.cli.options.Confirmation;
import io.ottla.server.cli.options.RegistryOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla schema delete SUBJECT}. */
@Command(
        name = "delete",
        description = "Soft-delete a subject or one version. Repeat with --permanent to hard-delete it.")
final class SchemaDeleteCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private Confirmation confirmation;

    @Parameters(paramLabel = "SUBJECT", description = "The subject.")
    private String subject;

    @Option(names = "--version", paramLabel = "N", description = "Delete only this version.")
    private Optional<String> version;

    @Option(names = "--permanent", description = "Hard-delete. Requires an earlier soft delete.")
    private boolean permanent;

    SchemaDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        String path = "/subjects/" + RegistryOptions.part(subject)
                + version.map(number -> "/versions/" + RegistryOptions.part(number))
                        .orElse("");
        if (permanent) {
            confirmation.require(
                    console,
                    registry.name(),
                    "Records with these schemas can no longer be decoded, unless another subject has the same schema.",
                    subject);
        } else {
            registry.name().announce(console);
        }
        JsonNode gone = registry.delete(path + "?permanent=" + permanent);
        List<String> versions = new ArrayList<>();
        (gone.isArray() ? gone : JsonNodeFactory.instance.arrayNode().add(gone))
                .forEach(number -> versions.add(number.asText()));
        console.out()
                .println("deleted " + Words.oneLine(subject) + " version" + (versions.size() == 1 ? " " : "s ")
                        + String.join(", ", versions));
        return 0;
    }
}

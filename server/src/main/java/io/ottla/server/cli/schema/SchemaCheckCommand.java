package io.ottla.server.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.serdes.registry.RegistryException;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.RegistryOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ottla schema check SUBJECT FILE}. */
@Command(name = "check", description = "Check a schema's compatibility with a subject; exit code 1 if incompatible.")
final class SchemaCheckCommand implements Callable<Integer> {
    private static final int SUBJECT_NOT_FOUND = 40401;

    private final Console console;

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private OutputOptions output;

    @Mixin
    private SchemaSource source;

    @Option(
            names = "--version",
            paramLabel = "N",
            description = "Compare with this version only (default: as the compatibility mode requires).")
    private Optional<String> version;

    SchemaCheckCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        JsonNode verdict = source.post(
                registry,
                "/compatibility/subjects/" + source.subjectPart() + "/versions"
                        + version.map(number -> "/" + RegistryOptions.part(number))
                                .orElse("") + "?verbose=true",
                console);
        boolean compatible = verdict.path("is_compatible").asBoolean();
        output.print(console.out(), verdict, out -> print(out, compatible, verdict));
        if (compatible && version.isEmpty() && isNew()) {
            console.err()
                    .println(
                            "warning: the subject has no version, so nothing was compared; '--version latest' fails then");
        }
        return compatible ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private boolean isNew() {
        try {
            return registry.get("/subjects/" + source.subjectPart() + "/versions")
                    .isEmpty();
        } catch (CommandFailure failure) {
            return failure.getCause() instanceof RegistryException refusal && refusal.errorCode() == SUBJECT_NOT_FOUND;
        }
    }

    private static void print(PrintStream out, boolean compatible, JsonNode verdict) {
        out.println(compatible ? "compatible" : "incompatible");
        Findings.explain(verdict.path("messages").valueStream().map(JsonNode::asText))
                .forEach(sentence -> out.println("  " + sentence));
    }
}

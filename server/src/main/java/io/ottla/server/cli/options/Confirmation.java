package io.ottla.server.cli.options;

import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.LineSource;
import io.ottla.server.cli.output.Words;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Option;

/** The one rule for commands that lose data: they need {@code --yes}, or a name that is typed at a terminal. */
public final class Confirmation {
    private static final int MAX_ANSWER_BYTES = 64 * 1024;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean yes;

    /**
     * Returns if the user agrees.
     *
     * @param loss what will be lost, as a sentence
     */
    public void require(Console console, ClusterName cluster, String loss, String name) {
        console.err().println(cluster.sentence());
        console.err().println(loss);
        if (yes) {
            return;
        }
        if (!console.errIsTerminal()) {
            throw new UsageError("nothing was changed; confirm at a terminal, or add --yes");
        }
        console.err().print("Type " + Words.oneLine(name) + " to go on: ");
        if (!answer(console).equals(Words.oneLine(name).strip())) {
            throw new CommandFailure("the name differs; nothing was changed");
        }
    }

    private static String answer(Console console) {
        try {
            return new LineSource(console.in(), MAX_ANSWER_BYTES)
                    .next()
                    .map(line -> new String(line, StandardCharsets.UTF_8).strip())
                    .orElse("");
        } catch (IOException e) {
            throw new CommandFailure("cannot read the answer: " + FailureMessages.of(e), e);
        }
    }
}

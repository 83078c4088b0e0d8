package io.ottla.server.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Option;

/** Asks for a name before a command destroys data. */
final class Confirmation {
    private static final int MAX_ANSWER_BYTES = 64 * 1024;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for the name. Needed in scripts.")
    private boolean yes;

    /**
     * Returns if the user agrees.
     *
     * @param loss what will be lost, as a sentence
     */
    void require(Console console, String loss, String name) {
        console.out().flush();
        console.err().println(loss);
        if (yes) {
            return;
        }
        if (!console.errIsTerminal()) {
            throw new UsageError("nothing was changed; confirm at a terminal, or add --yes");
        }
        console.err().print("Type " + name + " to go on: ");
        if (!answer(console).equals(name.strip())) {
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

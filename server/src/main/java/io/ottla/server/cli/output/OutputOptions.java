package io.ottla.server.cli.output;

import java.io.PrintStream;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The option that selects table or JSON output. */
public final class OutputOptions {
    @Option(names = "--json", description = "Print JSON instead of a table.")
    private boolean json;

    public boolean isJson() {
        return json;
    }

    /** Prints the value as JSON if that was asked for, else as the given method does for people. */
    public void print(PrintStream out, Object value, Consumer<PrintStream> forPeople) {
        if (json) {
            JsonOutput.print(out, value);
        } else {
            forPeople.accept(out);
        }
    }
}

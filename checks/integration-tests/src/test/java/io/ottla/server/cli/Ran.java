package io.ottla.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.server.cli.output.Console;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** What a command has printed on both streams, and its exit code. */
public record Ran(int exitCode, String output) {
    /** Runs space-separated arguments in this JVM; at a terminal, if there is something to type. */
    public static Ran command(String line, String typed) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(bytes, true, UTF_8);
        Console console = new Console(new ByteArrayInputStream(typed.getBytes(UTF_8)), both, both, !typed.isEmpty());
        int exitCode = new OttlaCli(console, line.split(" ", 2)[0]).execute(line.split(" "));
        return new Ran(exitCode, bytes.toString(UTF_8));
    }
}

package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.server.cli.output.Console;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A command line whose streams a test can look at. */
public final class CapturedCli {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    /** Runs space-separated arguments, checks the exit code, and returns both output streams. */
    public static String expect(int exitCode, String line) {
        CapturedCli cli = run(exitCode, line);
        return cli.out() + cli.err();
    }

    /** Runs space-separated arguments, and checks the exit code. */
    static CapturedCli run(int exitCode, String line) {
        return run(exitCode, line, " ");
    }

    /** The same where a mark stands for the spaces within arguments. */
    static CapturedCli run(int exitCode, String line, String space) {
        CapturedCli cli = new CapturedCli();
        int actual = cli.execute(
                Stream.of(line.split(" ")).map(word -> word.replace(space, " ")).toArray(String[]::new));
        assertThat(actual).as("%s: %s", line, cli.err()).isEqualTo(exitCode);
        return cli;
    }

    public int execute(String... arguments) {
        return execute(false, "", arguments);
    }

    /** Runs a command at a terminal, where the user types this. */
    int answering(String typed, String line) {
        return execute(true, typed, line.split(" "));
    }

    /** Parses space-separated arguments, runs nothing, and returns the value of the last option. */
    Object lastOption(String line) {
        String[] arguments = line.split(" ");
        List<CommandLine> commands =
                cli(false, "", arguments).root().parseArgs(arguments).asCommandLineList();
        return commands.get(commands.size() - 1)
                .getCommandSpec()
                .findOption(arguments[arguments.length - 2])
                .getValue();
    }

    int execute(boolean atTerminal, String typed, String... arguments) {
        return cli(atTerminal, typed, arguments).execute(arguments);
    }

    private OttlaCli cli(boolean atTerminal, String typed, String... arguments) {
        // The default profile of whoever runs the tests must not get their commands.
        System.getProperties().putIfAbsent("ottla.config.home", "target/no-profiles");
        Console console = new Console(
                new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                atTerminal);
        return new OttlaCli(console, arguments.length == 0 ? "" : arguments[0]);
    }

    String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    public String err() {
        return err.toString(StandardCharsets.UTF_8);
    }
}

package io.ottla.server.cli.options;

import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.command.UsageError;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a password from a file or the terminal. Passwords are never arguments, which other users could see. */
public final class Passwords {
    private Passwords() {}

    /** The password to log in with. {@code option} names the file on the command line. */
    public static String existing(String user, String option, @Nullable Path file) {
        return file == null ? prompt("Password of " + user, option) : read(option, file);
    }

    /** A password to be stored. The prompt asks twice. */
    public static String fresh(String user, String option, @Nullable Path file) {
        if (file != null) {
            return read(option, file);
        }
        String password = prompt("New password of " + user, option);
        if (!password.equals(prompt("Repeat it", option))) {
            throw new CommandFailure("the passwords differ; nothing was changed");
        }
        return password;
    }

    private static String read(String option, Path file) {
        List<String> lines;
        try {
            lines = TextFiles.read(file).lines().filter(line -> !line.isBlank()).toList();
        } catch (IOException e) {
            throw new CommandFailure("cannot read " + option + ": " + FailureMessages.of(e), e);
        }
        if (lines.size() != 1) {
            throw new UsageError(option + " " + file + " must contain one line, the password; it has " + lines.size());
        }
        return lines.get(0);
    }

    @SuppressWarnings("SystemConsoleNull") // It is null without a terminal.
    private static String prompt(String question, String option) {
        var terminal = System.console();
        char[] typed = terminal == null ? null : terminal.readPassword("%s: ", question);
        if (typed == null || typed.length == 0) {
            throw new UsageError("a password is needed: type it at a terminal, or give " + option + " FILE");
        }
        return new String(typed);
    }
}

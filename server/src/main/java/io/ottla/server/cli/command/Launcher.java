package io.ottla.server.cli.command;

import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds suggested commands that can be pasted into a POSIX shell. */
public final class Launcher {
    private static final Pattern SAFE = Pattern.compile("[\\w@%+=:,./-]+");

    private Launcher() {}

    /** {@code ./ottla}, or the path that the user typed, quoted if necessary. */
    public static String name() {
        String classPath = System.getProperty("java.class.path", "");
        boolean plainJar = classPath.endsWith("ottla.jar") && !classPath.contains(File.pathSeparator);
        return Optional.ofNullable(System.getProperty("ottla.launcher"))
                .map(Launcher::quote)
                .orElse(plainJar ? "java -jar " + quote(classPath) : "./ottla");
    }

    /** This program with these arguments. */
    public static String command(List<String> arguments) {
        return name() + " " + arguments.stream().map(Launcher::quote).collect(Collectors.joining(" "));
    }

    public static String quote(String word) {
        return SAFE.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}

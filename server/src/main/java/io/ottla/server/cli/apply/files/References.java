package io.ottla.server.cli.apply.files;

import io.ottla.server.cli.command.FailureMessages;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Replaces {@code ${env:NAME}}, {@code ${file:PATH}} and {@code ${file:PATH:KEY}}. A doubled dollar sign keeps a reference as text. */
record References(Map<String, String> environment, Path file) {
    private static final Pattern REFERENCE =
            Pattern.compile("\\$\\$\\{|\\$\\{(?i:(env|file):)([^}]*)(}?)|\\$\\{([A-Z][A-Z0-9_]*)}");
    private static final Pattern WITH_KEY = Pattern.compile("(.{2,}):([^:/\\\\]+)");

    /** The text that {@link #resolve} turns into this one. */
    static String escape(String text) {
        return REFERENCE.matcher(text).find() ? text.replace("${", "$${") : text;
    }

    static boolean occurIn(String text) {
        return REFERENCE.matcher(text).results().anyMatch(found -> found.group(1) != null);
    }

    String resolve(String text, String place) {
        return !text.contains("${")
                ? text
                : REFERENCE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value(found, place)));
    }

    /** The text of a file whose path is relative to the YAML file. */
    String read(String path, String place) {
        try {
            return TextFiles.read(beside(path));
        } catch (IOException | InvalidPathException e) {
            throw new Mistake(place, FailureMessages.of(e));
        }
    }

    private Path beside(String path) {
        return file.resolveSibling(path.replace('\\', '/'));
    }

    private String value(MatchResult found, String place) {
        if (found.group(4) != null) {
            throw new Mistake(
                    place,
                    "write ${env:" + found.group(4) + "} for a variable, or $" + found.group() + " for this text");
        }
        if (found.group(1) == null) {
            return "${";
        }
        if (found.group(3).isEmpty()) {
            throw new Mistake(place, "a reference lacks its closing }");
        }
        String name = found.group(2).strip();
        String value = found.group(1).equalsIgnoreCase("env") ? environment.get(name) : ofFile(name, place);
        // CI systems give an undefined secret as an empty variable.
        if (value == null || value.isEmpty()) {
            throw new Mistake(place, found.group() + (value == null ? " is not set" : " is empty"));
        }
        return value;
    }

    private @Nullable String ofFile(String name, String place) {
        Matcher withKey = WITH_KEY.matcher(name);
        if (!withKey.matches()) {
            return read(name, place).replaceFirst("\n+\\z", "");
        }
        try {
            return TextFiles.readProperties(beside(withKey.group(1))).get(withKey.group(2));
        } catch (IOException | IllegalArgumentException e) {
            throw new Mistake(place, FailureMessages.of(e));
        }
    }
}

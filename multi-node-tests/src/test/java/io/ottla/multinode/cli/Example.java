package io.ottla.multinode.cli;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.Folders;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A code block of the manual.
 *
 * @param page its file, from the root of the checkout
 * @param lines its commands or settings, each as one line
 */
record Example(String page, List<String> lines) {
    private static final Pattern BLOCK =
            Pattern.compile("(?ms)^ *```\\w*\\n(.*?)^ *```|(?<=\\n\\n)((?: {4}[^\\n]*\\n)+)");
    private static final Pattern START = Pattern.compile("\\bottla (start|dev)\\b|^docker run .* ottla( --.*)?$");

    private static final Pattern ADDRESS_VARIABLE = Pattern.compile("\\b([A-Z]+)=([\\w.-]+:\\d+)");

    /** An option or a setting with an address to listen on. */
    private static final Pattern BEYOND_LOOPBACK = Pattern.compile(
            "(--(kafka|http|akka)[ =]|ottla\\.\\w+\\.listener=|(?<![.\\w])listeners=\\S*://)(?!127\\.|localhost)\\S*:\\d"
                    + "|^docker run ");

    /** The blocks of the README and of all pages. */
    static Stream<Example> all() {
        Path root = Build.source("");
        return Stream.concat(
                        Stream.of(root.resolve("README.md")),
                        Folders.files(root.resolve("docs")).stream().sorted())
                .filter(file -> file.toString().endsWith(".md"))
                .flatMap(file -> BLOCK.matcher(withValues(Folders.read(file)))
                        .results()
                        .map(block -> of(root.relativize(file), block.group(block.group(1) == null ? 2 : 1))));
    }

    /** Replaces the variables to which the page gives an address. */
    private static String withValues(String page) {
        String text = page;
        for (MatchResult variable : ADDRESS_VARIABLE.matcher(page).results().toList()) {
            text = text.replaceAll("\\$" + variable.group(1) + "\\b", variable.group(2));
        }
        return text;
    }

    private static Example of(Path page, String text) {
        return new Example(
                page.toString(),
                text.replaceAll("\\\\\\n *", "")
                        .lines()
                        .map(line -> line.strip().replaceAll("^\\$ | &$", ""))
                        .toList());
    }

    static boolean startsBeyondLoopback(String command) {
        return START.matcher(command).find() && BEYOND_LOOPBACK.matcher(command).find();
    }

    /** Its commands that start a node which other machines can reach. */
    List<String> starts() {
        return lines.stream().filter(Example::startsBeyondLoopback).toList();
    }

    /** Whether it is a settings file for such a node. */
    boolean isSettingsBeyondLoopback() {
        return lines.stream()
                .anyMatch(line -> line.matches("[\\w.]+=\\S*")
                        && BEYOND_LOOPBACK.matcher(line).find());
    }

    String text() {
        return String.join("\n", lines) + "\n";
    }
}

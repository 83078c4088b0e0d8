package io.ottla.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Gives a command's help its groups of options and its examples, from {@code help.txt}. That file is read only for {@code --help}. */
record CommandHelp(List<Group> groups, List<Example> examples) {
    /** The section whose groups all commands have. */
    static final String ALL = "*";

    private static final int EXAMPLES_OF_SUBCOMMANDS = 3;

    /** Options under a heading, in the order in which they are shown. */
    record Group(String command, String heading, List<String> options) {}

    /** A line for a shell, and the comment that says what it does. */
    record Example(String command, String comment, String line) {}

    static CommandHelp read() {
        List<Group> groups = new ArrayList<>();
        List<Example> examples = new ArrayList<>();
        String command = "";
        String comment = "";
        for (String line : text().lines().toList()) {
            if (line.startsWith("[")) {
                command = line.substring(1, line.length() - 1);
            } else if (line.startsWith("#")) {
                comment = line;
            } else if (line.matches("[A-Z][^:]*: --.*")) {
                String[] parts = line.split(": ", 2);
                groups.add(new Group(command, parts[0], List.of(parts[1].split(" "))));
            } else if (!line.isBlank()) {
                examples.add(new Example(command, comment, line));
            }
        }
        return new CommandHelp(groups, examples);
    }

    private static String text() {
        try (InputStream in = Objects.requireNonNull(CommandHelp.class.getResourceAsStream("help.txt"))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Changes the help of a command. The root keeps its own. */
    void arrange(CommandLine command) {
        if (command.getParent() == null) {
            return;
        }
        String name = command.getCommandSpec().qualifiedName().split(" ", 2)[1];
        Map<String, IHelpSectionRenderer> sections = command.getHelpSectionMap();
        if (command.getSubcommands().isEmpty()) {
            sections.put(SECTION_KEY_SYNOPSIS, CommandHelp::synopsis);
            sections.put(SECTION_KEY_OPTION_LIST, help -> options(name, help));
        }
        sections.put(SECTION_KEY_FOOTER, help -> examples(name, help));
    }

    /** Names only the options that are required. */
    private static String synopsis(Help help) {
        CommandSpec spec = help.commandSpec();
        List<String> words = new ArrayList<>(List.of(spec.qualifiedName(), "[OPTIONS]"));
        spec.options().stream()
                .filter(option -> option.required() && option.group() == null)
                .forEach(option -> words.add(option.longestName() + "=" + option.paramLabel()));
        spec.positionalParameters()
                .forEach(one -> words.add(help.parameterLabelRenderer()
                        .renderParameterLabel(one, help.ansi(), List.of())
                        .toString()));
        return String.join(" ", words) + System.lineSeparator();
    }

    /** The options that no group names come first, as they are declared. Then come the command's groups, then those of all. */
    private String options(String name, Help help) {
        CommandSpec spec = help.commandSpec();
        List<OptionSpec> rest = new ArrayList<>(spec.options());
        rest.removeIf(OptionSpec::hidden);
        Map<String, List<OptionSpec>> shown = new LinkedHashMap<>(Map.of("Options", rest));
        for (String section : List.of(name, ALL)) {
            for (Group group : groups) {
                if (group.command().equals(section)) {
                    List<OptionSpec> members = shown.computeIfAbsent(group.heading(), heading -> new ArrayList<>());
                    group.options().stream()
                            .map(spec::findOption)
                            .filter(rest::remove)
                            .forEach(members::add);
                }
            }
        }
        shown.values().removeIf(List::isEmpty);
        StringBuilder text = new StringBuilder();
        shown.forEach((heading, members) -> {
            Help.Layout layout = help.createDefaultLayout();
            layout.addAllOptions(members, help.parameterLabelRenderer());
            text.append(help.createHeading("%n%s:%n", heading)).append(layout);
        });
        return text.toString();
    }

    /** A command with subcommands shows the first examples of those. */
    private String examples(String name, Help help) {
        String text = examples.stream()
                .filter(example -> (example.command() + " ").startsWith(name + " "))
                .limit(help.subcommands().isEmpty() ? Long.MAX_VALUE : EXAMPLES_OF_SUBCOMMANDS)
                .map(example -> "  %s%n  %s%n".formatted(example.comment(), example.line()))
                .collect(Collectors.joining());
        return text.isEmpty() ? "" : help.createHeading("%nExamples:%n") + text;
    }
}

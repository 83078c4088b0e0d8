package io.ottla.server.cli;

import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.options.Proposals;
import java.io.PrintWriter;
import java.nio.file.InvalidPathException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports an invalid command line with the error, the synopsis and a pointer to the help. */
final class UsageErrors implements IParameterExceptionHandler {
    /** The words of other tools, and the commands that do their job here. The first that exists is proposed. */
    private static final Map<String, List<String>> OTHER_WORDS = Map.of(
            "consume",
            List.of("tail"),
            "ls",
            List.of("list", "topic list"),
            "rm",
            List.of("delete"),
            "config",
            List.of("setting"),
            "configs",
            List.of("setting"),
            "reassign",
            List.of("move", "partition move"));

    @Override
    public int handleParseException(ParameterException failure, String[] arguments) {
        CommandLine command = failure.getCommandLine();
        print(command, unknownCommand(failure).orElseGet(() -> message(failure) + suggestions(failure)));
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }

    /** Prints the message with the command's synopsis. */
    static void print(CommandLine command, String message) {
        PrintWriter err = command.getErr();
        String name = command.getCommandSpec().qualifiedName();
        err.println("ottla: " + message);
        err.print("Usage: " + command.getHelp().synopsis("Usage: ".length()));
        err.println("Try '" + name + " --help'.");
        err.flush();
    }

    private static Optional<String> unknownCommand(ParameterException failure) {
        CommandLine parent = failure.getCommandLine();
        if (!(failure instanceof UnmatchedArgumentException unmatched)
                || unmatched.isUnknownOption()
                || unmatched.getUnmatched().isEmpty()
                || parent.getSubcommands().isEmpty()) {
            return Optional.empty();
        }
        String word = unmatched.getUnmatched().get(0);
        List<String> known = parent.getSubcommands().entrySet().stream()
                .filter(one -> !one.getValue().getCommandSpec().usageMessage().hidden())
                .map(Map.Entry::getKey)
                .toList();
        String advice = OTHER_WORDS.getOrDefault(word, List.of()).stream()
                .filter(words -> known.contains(words.split(" ", 2)[0]))
                .findFirst()
                .or(() -> Proposals.nearest(known, word))
                .or(() -> known.stream().filter(name -> name.startsWith(word)).findFirst())
                .map(name -> "did you mean " + name + "?")
                .orElse("the commands are " + String.join(", ", known));
        return Optional.of(
                "'" + word + "' is not a command of " + parent.getCommandSpec().qualifiedName() + "; " + advice);
    }

    /** picocli's own messages begin with "Error: " here and there. */
    private static String message(ParameterException failure) {
        if (failure.getCause() instanceof InvalidPathException invalid) {
            return FailureMessages.of(invalid);
        }
        String message = String.valueOf(failure.getMessage());
        return message.startsWith("Error: ") ? message.substring("Error: ".length()) : message;
    }

    private static String suggestions(ParameterException failure) {
        if (!(failure instanceof UnmatchedArgumentException unmatched)) {
            return "";
        }
        List<String> options = failure.getCommandLine().getCommandSpec().options().stream()
                .flatMap(option -> Arrays.stream(option.names()))
                .toList();
        List<String> names = unmatched.getUnmatched().stream()
                .limit(1)
                .filter(word -> word.startsWith("--"))
                .findFirst()
                .flatMap(word -> Proposals.nearest(options, word.split("=", 2)[0]))
                .map(List::of)
                .orElseGet(unmatched::getSuggestions);
        return names.isEmpty() ? "" : "; did you mean " + String.join(" or ", names) + "?";
    }
}

package io.ottla.server.cli;

import io.ottla.server.cli.access.AclCommand;
import io.ottla.server.cli.access.QuotaCommand;
import io.ottla.server.cli.access.UserCommand;
import io.ottla.server.cli.apply.ApplyCommand;
import io.ottla.server.cli.apply.ExportCommand;
import io.ottla.server.cli.cluster.ClientCommand;
import io.ottla.server.cli.cluster.ClusterCommand;
import io.ottla.server.cli.cluster.SettingCommand;
import io.ottla.server.cli.command.OttlaCommand;
import io.ottla.server.cli.command.Present;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.command.Utf8Arguments;
import io.ottla.server.cli.connect.ConnectCommand;
import io.ottla.server.cli.dev.DevCommand;
import io.ottla.server.cli.dev.StartCommand;
import io.ottla.server.cli.group.ApplicationResetCommand;
import io.ottla.server.cli.group.GroupCommand;
import io.ottla.server.cli.mirror.LinkCommand;
import io.ottla.server.cli.mirror.MirrorCommand;
import io.ottla.server.cli.mirror.MirrorRunCommand;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.StandardOutput;
import io.ottla.server.cli.partition.LogCommand;
import io.ottla.server.cli.partition.LogDumpCommand;
import io.ottla.server.cli.partition.LogSalvageCommand;
import io.ottla.server.cli.partition.PartitionCommand;
import io.ottla.server.cli.partition.TransactionCommand;
import io.ottla.server.cli.profile.ProfileCommand;
import io.ottla.server.cli.records.GetCommand;
import io.ottla.server.cli.records.ProduceCommand;
import io.ottla.server.cli.records.TailCommand;
import io.ottla.server.cli.schedule.ScheduledCommand;
import io.ottla.server.cli.schema.SchemaCommand;
import io.ottla.server.cli.streams.StreamsCommand;
import io.ottla.server.cli.streams.StreamsRunCommand;
import io.ottla.server.cli.tier.TierCommand;
import io.ottla.server.cli.topic.TopicCommand;
import io.ottla.server.logging.Logging;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Builds the command tree and runs one command. Exit codes: 0 success, 1 failure, 2 invalid usage. */
public final class OttlaCli {
    private static final int USAGE_COLUMNS = 100;

    private final CommandLine root;
    private final Console console;

    /** With all commands. */
    OttlaCli(Console console) {
        this(console, "");
    }

    /**
     * With the commands that an argument list needs which begins so. A node starts sooner when the commands that it is not
     * asked for are not built; what names none of them gets them all, for help and for suggestions.
     */
    OttlaCli(Console console, String first) {
        this.console = console;
        OttlaCommand ottla = new OttlaCommand();
        this.root = new CommandLine(ottla);
        switch (first) {
            case "dev", "start" -> addNodeCommands(ottla);
            case "topic" -> root.addSubcommand(TopicCommand.tree(console));
            case "produce", "tail" -> addRecordCommands();
            case "scheduled" -> root.addSubcommand(new ScheduledCommand(console));
            case "group" -> root.addSubcommand(GroupCommand.tree(console));
            case "schema" -> root.addSubcommand(SchemaCommand.tree(console));
            case "mirror" -> addMirrorCommands(ottla);
            case "streams" -> addStreamsCommands(ottla);
            case "connect" -> root.addSubcommand(new ConnectCommand(console));
            case "profile" -> root.addSubcommand(new ProfileCommand(console));
            case "export", "apply" -> addFileCommands();
            case "tier" -> root.addSubcommand(new TierCommand(console));
            case "user", "acl", "quota" -> addSecurityCommands();
            case "partition", "setting", "transaction", "client" -> addAdministrationCommands();
            default -> {
                addNodeCommands(ottla);
                root.addSubcommand(TopicCommand.tree(console));
                addRecordCommands();
                root.addSubcommand(new ScheduledCommand(console));
                root.addSubcommand(GroupCommand.tree(console));
                root.addSubcommand(SchemaCommand.tree(console));
                addMirrorCommands(ottla);
                root.addSubcommand(new ConnectCommand(console));
                addStreamsCommands(ottla);
                addSecurityCommands();
                addAdministrationCommands();
                addFileCommands();
                root.addSubcommand(new TierCommand(console));
                root.addSubcommand(new ProfileCommand(console));
                addInspectionCommands();
            }
        }
        root.setCaseInsensitiveEnumValuesAllowed(true);
        root.setUsageHelpWidth(USAGE_COLUMNS);
        root.setOut(new PrintWriter(new OutputStreamWriter(console.out(), StandardCharsets.UTF_8), true));
        root.setErr(new PrintWriter(new OutputStreamWriter(console.err(), StandardCharsets.UTF_8), true));
        root.setParameterExceptionHandler(new UsageErrors());
        root.setExecutionExceptionHandler(new Failures(ottla));
        root.setExecutionStrategy(parsed -> {
            logAs(ottla);
            for (CommandLine command : parsed.asCommandLineList()) {
                if (command.isUsageHelpRequested()) {
                    CommandHelp.read().arrange(command);
                }
            }
            return new CommandLine.RunLast().execute(parsed);
        });
    }

    /** Runs the command line on the process's own streams and returns the exit code. */
    public static int run(String... arguments) {
        int at = arguments.length == 0 ? 0 : profileWords(arguments[0]);
        String first = at < arguments.length ? arguments[at] : "";
        Console console = Console.ofProcess();
        try {
            String[] restored = Utf8Arguments.restore(List.of(arguments)).toArray(String[]::new);
            return new OttlaCli(console, first).execute(restored);
        } catch (UsageError e) {
            console.err().println("ottla: " + e.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
    }

    /** The tree of commands. */
    CommandLine root() {
        return root;
    }

    int execute(String... arguments) {
        int exitCode = root.execute(withLiteralValues(withProfileBehindCommand(arguments)));
        root.getOut().flush();
        Optional<String> failure = StandardOutput.failure(console.out());
        failure.ifPresent(cause -> console.err()
                .println("ottla: cannot write to standard output: " + cause + "; the output is incomplete"));
        return failure.isPresent() && exitCode == 0 ? CommandLine.ExitCode.SOFTWARE : exitCode;
    }

    /** {@code --profile} is an option of the last command. Before that command's name, it is moved behind it. */
    private String[] withProfileBehindCommand(String... arguments) {
        List<String> all = List.of(arguments);
        List<String> words = new ArrayList<>();
        List<String> profile = new ArrayList<>();
        CommandLine command = root;
        int at = 0;
        while (at < all.size() && !command.getSubcommands().isEmpty()) {
            int end = at + profileWords(all.get(at));
            if (end > at && end <= all.size()) {
                profile.addAll(all.subList(at, end));
                at = end;
            } else {
                command = command.getSubcommands().getOrDefault(all.get(at), command);
                words.add(all.get(at++));
            }
        }
        if (command.getSubcommands().isEmpty()) {
            words.addAll(profile);
        }
        words.addAll(all.subList(at, all.size()));
        return words.toArray(String[]::new);
    }

    /** How many arguments name a profile, from this one on. */
    private static int profileWords(String argument) {
        if (argument.equals("--profile")) {
            return 2;
        }
        return argument.startsWith("--profile=") ? 1 : 0;
    }

    /** picocli reads {@code @name} as a file of arguments, and {@code @@name} as text. The value of an option is text. */
    private String[] withLiteralValues(String... arguments) {
        String[] escaped = arguments.clone();
        CommandLine command = root;
        for (int at = 1; at < arguments.length; at++) {
            command = command.getSubcommands().getOrDefault(arguments[at - 1], command);
            OptionSpec option = command.getCommandSpec().optionsMap().get(arguments[at - 1]);
            if (option != null && option.arity().min() > 0 && arguments[at].matches("(?s)@[^@].*")) {
                escaped[at] = "@" + arguments[at];
            }
        }
        return escaped;
    }

    /** The log of a command; commands that run a node put the node's in its place. */
    private static void logAs(OttlaCommand ottla) {
        if (ottla.verbose()) {
            Logging.ofVerboseCommand();
        } else {
            Logging.none();
        }
    }

    private void addNodeCommands(OttlaCommand ottla) {
        root.addSubcommand(new DevCommand(console, ottla));
        root.addSubcommand(new StartCommand(console, ottla));
        root.addSubcommand(new WarmArchiveCommand());
    }

    private void addRecordCommands() {
        root.addSubcommand(new ProduceCommand(console));
        root.addSubcommand(new TailCommand(console));
        root.addSubcommand(new GetCommand(console));
    }

    private void addMirrorCommands(OttlaCommand ottla) {
        root.addSubcommand(new MirrorCommand());
        Present.in(root.getSubcommands(), "mirror")
                .addSubcommand(new MirrorRunCommand(ottla))
                .addSubcommand(new LinkCommand(console));
    }

    private void addStreamsCommands(OttlaCommand ottla) {
        root.addSubcommand(new StreamsCommand(console));
        Present.in(root.getSubcommands(), "streams")
                .addSubcommand(new StreamsRunCommand(ottla))
                .addSubcommand(new ApplicationResetCommand(console));
    }

    private void addSecurityCommands() {
        root.addSubcommand(new UserCommand(console));
        root.addSubcommand(new AclCommand(console));
        root.addSubcommand(new QuotaCommand(console));
    }

    private void addAdministrationCommands() {
        root.addSubcommand(PartitionCommand.tree(console));
        root.addSubcommand(new SettingCommand(console));
        root.addSubcommand(new TransactionCommand(console));
        root.addSubcommand(ClientCommand.tree(console));
    }

    private void addFileCommands() {
        root.addSubcommand(new ExportCommand(console));
        root.addSubcommand(new ApplyCommand(console));
    }

    private void addInspectionCommands() {
        root.addSubcommand(ClusterCommand.tree(console));
        root.addSubcommand(new LogCommand());
        Present.in(root.getSubcommands(), "log").addSubcommand(new LogDumpCommand(console));
        Present.in(root.getSubcommands(), "log").addSubcommand(new LogSalvageCommand(console));
        root.addSubcommand(new CompletionCommand(console));
    }
}

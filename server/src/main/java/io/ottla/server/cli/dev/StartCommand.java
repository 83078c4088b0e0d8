package io.ottla.server.cli.dev;

import io.ottla.actors.metadata.security.FirstUser;
import io.ottla.admin.access.Users;
import io.ottla.server.Node;
import io.ottla.server.NodeProcess;
import io.ottla.server.ReadyLine;
import io.ottla.server.cli.command.Launcher;
import io.ottla.server.cli.command.OttlaCommand;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.Passwords;
import io.ottla.server.cli.options.Profiles;
import io.ottla.server.cli.output.Console;
import io.ottla.server.options.NodeFlags;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.OptionMerge;
import io.ottla.server.options.SecureDefaults;
import io.ottla.server.options.SettingsFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ottla start}: a node from a configuration file. */
@Command(name = "start", description = "Run a node from a configuration file.")
public final class StartCommand implements Callable<Integer> {
    private static final String PASSWORD_FILE = "--first-user-password-file";

    private final Console console;
    private final OttlaCommand ottla;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A file like Kafka's server.properties, or a HOCON file.")
    private @Nullable Path config;

    @Option(
            names = "--secure",
            paramLabel = "FILE",
            description =
                    "Switch on TLS, logins and ACLs, with the file from 'ottla cluster key' that all nodes share.")
    private @Nullable Path key;

    @Option(
            names = "--first-user",
            paramLabel = "NAME",
            description = "The SCRAM user that a new cluster starts with. Prompts for the password.")
    private @Nullable String firstUser;

    @Option(names = PASSWORD_FILE, paramLabel = "FILE", description = "A file with the password of --first-user.")
    private @Nullable Path passwordFile;

    @Option(names = "--check", description = "Check the settings and certificates, and start nothing.")
    private boolean check;

    @Mixin
    private NodeArguments arguments;

    public StartCommand(Console console, OttlaCommand ottla) {
        this.console = console;
        this.ottla = ottla;
    }

    @Override
    public Integer call() {
        Map<String, String> file = config == null ? Map.of() : SettingsFile.read(config);
        NodeFlags flags =
                key == null ? arguments.flags() : arguments.flags().with(SecureDefaults.KEY_FILE, key.toString());
        NodeOptions options = OptionMerge.merge(NodeOptions.Mode.START, file, flags);
        if (firstUser != null) {
            Users.checkName(firstUser);
            String password = Passwords.fresh(firstUser, PASSWORD_FILE, passwordFile);
            options = options.withFirstUser(FirstUser.of(firstUser, password));
        } else if (passwordFile != null) {
            throw new UsageError(PASSWORD_FILE + " needs --first-user NAME");
        }
        if (check) {
            Node.check(options);
            console.out().println("the settings are valid");
            return 0;
        }
        return NodeProcess.run(
                options,
                console.out(),
                new ReadyLine.Hint(Launcher.name(), Profiles.userHasDefault()),
                ottla.verbose(),
                node -> {});
    }
}

package io.ottla.server.cli.access;

import io.ottla.admin.access.Users;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.command.EachOf;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Passwords;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla user}. */
@Command(name = "user", description = "Add, list and delete users, and change their passwords.")
public final class UserCommand extends CommandGroup {
    private final Console console;

    public UserCommand(Console console) {
        this.console = console;
    }

    /** A user and the source of the new password. */
    static final class NewPassword {
        @Parameters(paramLabel = "USER", description = "The user's name.")
        private String user = "";

        @Option(
                names = "--password-file",
                paramLabel = "FILE",
                description = "A file with the new password, or /dev/stdin (default: prompt for it).")
        private @Nullable Path file;

        String read() {
            return Passwords.fresh(user, "--password-file", file);
        }
    }

    @Command(name = "add", description = "Add a user with credentials for SCRAM-SHA-256 and SCRAM-SHA-512.")
    void add(@Mixin NewPassword given, @Mixin ClusterOptions cluster) {
        Users.checkName(given.user);
        try (Admin admin = cluster.admin()) {
            Users users = new Users(admin);
            if (!users.credentials(given.user).isEmpty()) {
                throw new CommandFailure("user '" + given.user + "' already exists; change the password with: "
                        + cluster.command("user", "password", given.user));
            }
            users.store(given.user, given.read(), Users.BOTH_MECHANISMS);
        }
        console.out().println("added user " + given.user);
    }

    @Command(name = "password", description = "Change a user's password.")
    void password(@Mixin NewPassword given, @Mixin ClusterOptions cluster) {
        try (Admin admin = cluster.admin()) {
            List<ScramCredentialInfo> existing = credentials(admin, cluster, given.user);
            new Users(admin).store(given.user, given.read(), existing);
        }
        console.out().println("changed the password of " + given.user);
    }

    @Command(name = "list", description = "List the users.")
    void list(@Mixin ClusterOptions cluster, @Mixin OutputOptions output) {
        List<Users.User> rows;
        try (Admin admin = cluster.admin()) {
            rows = new Users(admin).list();
        }
        Table table = new Table("USER", "MECHANISMS");
        rows.forEach(row -> table.row(row.name(), Words.commas(row.mechanisms())));
        output.print(console.out(), rows, table::print);
    }

    @Command(name = "delete", description = "Delete users. Their ACLs and quotas remain.")
    void delete(
            @Parameters(arity = "1..*", paramLabel = "USER", description = "The users.") List<String> names,
            @Mixin ClusterOptions cluster) {
        cluster.name().announce(console);
        try (Admin admin = cluster.admin()) {
            EachOf.run(names, name -> {
                new Users(admin).delete(name, credentials(admin, cluster, name));
                console.out().println("deleted user " + name);
            });
        }
    }

    private static List<ScramCredentialInfo> credentials(Admin admin, ClusterOptions cluster, String name) {
        List<ScramCredentialInfo> found = new Users(admin).credentials(name);
        if (found.isEmpty()) {
            throw new CommandFailure("user '" + name + "' does not exist; see: " + cluster.command("user", "list"));
        }
        return found;
    }
}

package io.ottla.server.cli.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.ottla.actors.metadata.security.FirstUser;
import io.ottla.admin.Units;
import io.ottla.admin.access.OldPasswords;
import io.ottla.admin.access.Users;
import io.ottla.clients.BrokerConnections;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.command.EachOf;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Passwords;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import io.ottla.server.folders.StoppedNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final Duration MAX_KEEP = Duration.ofDays(3_650);

    private final Console console;

    public UserCommand(Console console) {
        this.console = console;
    }

    /** A line of {@code user list}. */
    record Row(
            String name,
            List<String> mechanisms,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String oldPasswordUntil) {
        static Row of(Users.User user, @Nullable Instant until) {
            return new Row(
                    user.name(),
                    user.mechanisms(),
                    until == null ? null : until.truncatedTo(ChronoUnit.SECONDS).toString());
        }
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
    void add(
            @Mixin NewPassword given,
            @Option(
                            names = "--if-not-exists",
                            description = "Succeed if the user already exists. Their password stays.")
                    boolean ifNotExists,
            @Mixin ClusterOptions cluster) {
        Users.checkName(given.user);
        try (Admin admin = cluster.admin()) {
            Users users = new Users(admin);
            if (!users.credentials(given.user).isEmpty()) {
                if (ifNotExists) {
                    console.out().println("user " + given.user + " exists already, and keeps their password");
                    return;
                }
                throw new CommandFailure("user '" + given.user
                        + "' already exists; --if-not-exists accepts that, or change the password with: "
                        + cluster.command("user", "password", given.user));
            }
            users.store(given.user, given.read(), Users.BOTH_MECHANISMS);
        }
        console.out().println("added user " + given.user);
    }

    @Command(name = "password", description = "Change a user's password.")
    void password(
            @Mixin NewPassword given,
            @Option(
                            names = "--keep-old",
                            paramLabel = "TIME",
                            description = "Keep the old password valid for this time, such as 7d.")
                    @Nullable
                    String keepOld,
            @Mixin ClusterOptions cluster) {
        Optional<Duration> keep = Optional.ofNullable(keepOld).map(UserCommand::keepTime);
        try (Admin admin = cluster.admin()) {
            List<ScramCredentialInfo> existing = credentials(admin, cluster, given.user);
            String password = given.read();
            if (keep.isEmpty()) {
                new Users(admin).store(given.user, password, existing);
            } else {
                try (BrokerConnections brokers = new BrokerConnections(cluster.clientSettings(Map.of()))) {
                    new OldPasswords(admin).change(brokers, given.user, password, existing, keep.get());
                }
            }
        }
        console.out().println("changed the password of " + given.user);
    }

    /** A number without a unit is refused, because 7 could mean days as well as seconds. */
    private static Duration keepTime(String text) {
        long seconds = text.matches("[-+]?\\d+") ? 0 : Units.seconds("--keep-old", text);
        if (seconds <= 0 || seconds > MAX_KEEP.toSeconds()) {
            throw new UsageError("--keep-old takes a time with a unit, from 1s to " + MAX_KEEP.toDays() + "d");
        }
        return Duration.ofSeconds(seconds);
    }

    @Command(name = "recover", description = "Give a user a new password on a stopped node, when nobody can log in.")
    void recover(
            @Mixin NewPassword given,
            @Option(names = "--data", required = true, paramLabel = "DIR", description = "The node's data folder.")
                    Path data) {
        Users.checkName(given.user);
        StoppedNode.recoverUser(data, () -> FirstUser.of(given.user, given.read()));
        console.out().println("the next start of this node sets the password of " + given.user);
    }

    @Command(name = "list", description = "List the users.")
    void list(@Mixin ClusterOptions cluster, @Mixin OutputOptions output) {
        List<Row> rows;
        try (Admin admin = cluster.admin()) {
            List<Users.User> users = new Users(admin).list();
            Map<String, Instant> ends = new OldPasswords(admin).ends();
            rows = users.stream()
                    .map(user -> Row.of(user, ends.get(user.name())))
                    .toList();
        }
        output.print(console.out(), rows, table(rows)::print);
    }

    private static Table table(List<Row> rows) {
        if (rows.stream().allMatch(row -> row.oldPasswordUntil() == null)) {
            Table table = new Table("USER", "MECHANISMS");
            rows.forEach(row -> table.row(row.name(), Words.commas(row.mechanisms())));
            return table;
        }
        Table table = new Table("USER", "MECHANISMS", "OLD PASSWORD UNTIL");
        rows.forEach(
                row -> table.row(row.name(), Words.commas(row.mechanisms()), Words.orDash(row.oldPasswordUntil())));
        return table;
    }

    @Command(
            name = "delete",
            description = "Delete users, and end their connections and tokens. Their ACLs and quotas remain.")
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

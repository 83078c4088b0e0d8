package io.ottla.server.cli.profile;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.ottla.serdes.registry.RegistryConnection;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClientSecurity;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.HttpPortOptions;
import io.ottla.server.cli.options.Profiles;
import io.ottla.server.cli.options.RegistryAccess;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla profile}. */
@Command(name = "profile", description = "Keep the brokers, URL, registry and login of a cluster under a name.")
public final class ProfileCommand extends CommandGroup {
    private final Console console;

    /** A profile without its secrets. */
    record Row(
            String name,
            @Nullable String brokers,
            @Nullable String url,
            @Nullable String registry,
            @Nullable String login,
            @JsonProperty("default") boolean isDefault) {}

    /** Writes to these streams. */
    public ProfileCommand(Console console) {
        this.console = console;
    }

    @Command(name = "add", description = "Save these options as a profile, in a file that only you can read.")
    void add(
            @Parameters(paramLabel = "NAME", description = "The profile.") String name,
            @Option(
                            names = "--registry",
                            paramLabel = "URL",
                            description = "The schema registry, if it is not at --url.")
                    @Nullable
                    String registry,
            @Option(names = "--replace", description = "Replace a profile of that name.") boolean replace,
            @Mixin HttpPortOptions port,
            @Mixin ClusterOptions cluster)
            throws IOException {
        Profiles profiles = Profiles.ofUser();
        if (Files.exists(profiles.file(name)) && !replace) {
            throw new CommandFailure("the profile '" + name + "' exists already; --replace replaces it");
        }
        Map<String, String> settings = cluster.forProfile();
        port.typed().ifPresent(url -> settings.put(Profiles.URL, url("--url", url)));
        if (registry != null) {
            settings.put(Profiles.REGISTRY, url("--registry", registry));
        }
        port.config().ifPresent(file -> {
            var _ = RegistryAccess.of(file);
            settings.put(Profiles.HTTP_CONFIG, file.toAbsolutePath().toString());
        });
        profiles.write(name, settings);
        console.out().println("saved profile " + name + " in " + profiles.file(name));
    }

    private static String url(String option, String url) {
        if (RegistryConnection.address(url).isEmpty()) {
            throw new UsageError(option + " " + url + " is not a URL like http://host:8080");
        }
        return url;
    }

    @Command(name = "use", description = "Choose the default profile, for commands that name no cluster.")
    void use(
            @Parameters(arity = "0..1", paramLabel = "NAME", description = "The profile.") @Nullable String name,
            @Option(names = "--none", description = "Have no default profile.") boolean none)
            throws IOException {
        if (none == (name != null)) {
            throw new UsageError("give either a profile's name or --none");
        }
        if (name == null) {
            Profiles.ofUser().chooseNone();
            console.out().println("there is no default profile");
        } else {
            Profiles.ofUser().choose(name);
            console.out().println("the default profile is " + name);
        }
        for (String variable : List.of("OTTLA_PROFILE", "OTTLA_CLIENT_CONFIG")) {
            if (!System.getenv().getOrDefault(variable, "").isBlank()) {
                console.err().println("warning: " + variable + " is set, and goes before the default in this shell");
            }
        }
    }

    @Command(name = "list", description = "List the profiles, without their secrets.")
    int list(@Mixin OutputOptions output) {
        Profiles profiles = Profiles.ofUser();
        List<String> names = profiles.names();
        Optional<String> chosen = profiles.chosen();
        List<Row> rows = new ArrayList<>();
        for (String name : names) {
            try {
                rows.add(row(name, profiles.read(name), chosen.equals(Optional.of(name))));
            } catch (CommandFailure unusable) {
                console.err().println("ottla: " + unusable.getMessage());
            }
        }
        // Without a default, the table has the released columns alone.
        int columns = chosen.isPresent() ? 6 : 5;
        String[] titles = {"NAME", "BROKERS", "URL", "REGISTRY", "LOGIN", "DEFAULT"};
        Table table = new Table(Arrays.copyOf(titles, columns));
        for (Row one : rows) {
            Object[] cells = {
                one.name(),
                Words.orDash(one.brokers()),
                Words.orDash(one.url()),
                Words.orDash(one.registry()),
                Words.orDash(one.login()),
                one.isDefault() ? "yes" : "-"
            };
            table.row(Arrays.copyOf(cells, columns));
        }
        output.print(console.out(), rows, table::print);
        return rows.size() == names.size() ? 0 : 1;
    }

    private static Row row(String name, Map<String, String> settings, boolean isDefault) {
        return new Row(
                name,
                settings.get("bootstrap.servers"),
                withoutLogin(settings.get(Profiles.URL)),
                withoutLogin(settings.get(Profiles.REGISTRY)),
                ClientSecurity.user(settings).orElse(null),
                isDefault);
    }

    private static @Nullable String withoutLogin(@Nullable String url) {
        return url == null ? null : url.replaceAll("//[^/]*@", "//");
    }

    @Command(name = "delete", description = "Delete a profile. Its cluster is not touched.")
    void delete(@Parameters(paramLabel = "NAME", description = "The profile.") String name) throws IOException {
        Profiles profiles = Profiles.ofUser();
        Files.delete(profiles.existing(name));
        console.out().println("deleted profile " + name);
        if (profiles.chosen().equals(Optional.of(name))) {
            profiles.chooseNone();
            console.err().println("It was the default profile. Commands that name no cluster now go to this machine.");
        }
    }
}

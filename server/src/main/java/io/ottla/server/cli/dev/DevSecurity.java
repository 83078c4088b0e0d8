package io.ottla.server.cli.dev;

import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.listeners.PortClaims;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.NodeSettings;
import io.ottla.server.options.PartSettings;
import io.ottla.server.options.SecureDefaults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The key and the settings of {@code dev --secure}. Its files are in the data folder, under {@code security}. */
final class DevSecurity {
    /** With one of these, connectors may have another login or another cluster, which must not get this password. */
    private static final List<String> OWN_CONNECT_LOGIN = List.of(
            "ottla.connect.user",
            "ottla.connect.config",
            "ottla.connect.bootstrap.servers",
            "ottla.clients.bootstrap.servers");

    private final NodeOptions base;
    private final Path folder;
    private final DevUsers users;

    /** Creates nothing yet. {@code base} holds the options as the user gave them. */
    DevSecurity(NodeOptions base) {
        this.base = base;
        this.folder = base.dataDir().resolve("security").toAbsolutePath().normalize();
        this.users = new DevUsers(folder);
    }

    DevUsers users() {
        return users;
    }

    /** Refuses a folder of {@code dev --secure}, whose data an open node would expose. */
    void requireAbsent() {
        if (users.havePasswords()) {
            throw new CommandFailure(
                    base.dataDir()
                            + " holds a cluster that was created with --secure: add --secure, or choose a new folder with --data");
        }
    }

    /** Creates the files of a single node, and returns its options. */
    NodeOptions prepareSingleNode() {
        PortClaims.requireAvailable(base.kafka(), base.http(), base.akka());
        createFiles();
        return base.withSettings(settings(base.settings()));
    }

    /** Keeps an existing key and passwords. */
    void createFiles() {
        Path data = base.dataDir();
        if (!users.havePasswords() && (Files.exists(data.resolve("quorum")) || Files.exists(data.resolve("node-1")))) {
            throw new CommandFailure(
                    data + " holds a cluster that was created without --secure: choose a new folder with --data");
        }
        var _ = NodeSettings.of(base.withSettings(settings(base.settings())));
        users.create(key());
    }

    /** The settings of a node. Those that the user gave take precedence. None of the added ones is a secret. */
    Map<String, String> settings(Map<String, String> given) {
        Map<String, String> settings = new HashMap<>(Map.of(
                SecureDefaults.KEY_FILE,
                key().toString(),
                "sasl.enabled.mechanisms",
                "SCRAM-SHA-512,SCRAM-SHA-256,PLAIN"));
        if (runsConnect(given) && OWN_CONNECT_LOGIN.stream().noneMatch(given::containsKey)) {
            settings.putAll(users.connectSettings());
        }
        settings.putAll(given);
        return settings;
    }

    private Path key() {
        return folder.resolve("cluster.key");
    }

    /** A node refuses the settings of a part that it does not run. */
    private static boolean runsConnect(Map<String, String> given) {
        String roles = given.get(PartSettings.ROLES);
        return roles == null || Stream.of(roles.split(",")).map(String::strip).anyMatch("connect"::equals);
    }
}

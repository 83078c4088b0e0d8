package io.ottla.server.cli.dev;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.SettingsException;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.certificates.CertificateAuthority;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.listeners.PortClaims;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.PartSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The certificates and settings of {@code dev --secure}. Its files are in the data folder, under {@code security}. */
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
        createFiles(1);
        return base.withSettings(settings(1, base.kafka(), base.settings())).withFirstUser(users.first());
    }

    /** Keeps an existing CA and passwords. Certificates are issued anew, because the addresses may have changed. */
    void createFiles(int nodes) {
        Path data = base.dataDir();
        if (!users.havePasswords() && (Files.exists(data.resolve("quorum")) || Files.exists(data.resolve("node-1")))) {
            throw new CommandFailure(
                    data + " holds a cluster that was created without --secure: choose a new folder with --data");
        }
        List<String> hosts = hosts();
        try {
            BrokerSettings unused = BrokerSettings.of(settings(1, base.kafka(), base.settings()));
            CertificateAuthority.checkHosts(hosts);
        } catch (SettingsException e) {
            throw new UsageError(String.valueOf(e.getMessage()), e);
        }
        CertificateAuthority authority = CertificateAuthority.openOrCreate(folder);
        for (int node = 1; node <= nodes; node++) {
            authority.issue(certificates(node), "node-" + node, hosts);
        }
        users.createPasswords();
    }

    /** The settings of a node. Those that the user gave take precedence. None of the added ones is a secret. */
    Map<String, String> settings(int node, HostAndPort kafka, Map<String, String> given) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "listeners",
                "SASL_SSL://" + kafka,
                "sasl.enabled.mechanisms",
                "SCRAM-SHA-512,SCRAM-SHA-256,PLAIN",
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.location",
                certificates(node).resolve("node.pem").toString(),
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                folder.resolve("ca.pem").toString(),
                "ottla.cluster.certificates",
                certificates(node).toString(),
                "authorizer.class.name",
                FailureMessages.STANDARD_AUTHORIZER));
        if (runsConnect(given) && OWN_CONNECT_LOGIN.stream().noneMatch(given::containsKey)) {
            settings.putAll(users.connectSettings());
        }
        settings.putAll(given);
        settings.merge("super.users", "User:" + DevUsers.ADMIN, (theirs, admin) -> theirs + ";" + admin);
        return settings;
    }

    /** A node refuses the settings of a part that it does not run. */
    private static boolean runsConnect(Map<String, String> given) {
        String roles = given.get(PartSettings.ROLES);
        return roles == null || Stream.of(roles.split(",")).map(String::strip).anyMatch("connect"::equals);
    }

    private Path certificates(int node) {
        return folder.resolve("node-" + node);
    }

    private List<String> hosts() {
        Set<String> hosts = new LinkedHashSet<>(List.of("localhost", "127.0.0.1", "::1"));
        base.join().advertise().ifPresent(hosts::add);
        for (HostAndPort address : List.of(base.kafka(), base.http(), base.akka())) {
            if (!address.isWildcard()) {
                hosts.add(address.host());
            } else if (base.join().advertise().isEmpty()) {
                throw new UsageError("--secure needs a host name for the certificate of " + address
                        + ": listen on a specific address, or add --advertise HOST");
            }
        }
        return List.copyOf(hosts);
    }
}

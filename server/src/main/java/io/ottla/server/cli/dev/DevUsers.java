package io.ottla.server.cli.dev;

import io.ottla.admin.access.Users;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.certificates.ClusterKey;
import io.ottla.server.certificates.PemFiles;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.command.Launcher;
import io.ottla.server.cli.options.ClientSecurity;
import io.ottla.server.cli.options.Passwords;
import io.ottla.server.options.SecureDefaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The users of {@code dev --secure}, with their password files and client properties. */
final class DevUsers {
    private static final String ADMIN = SecureDefaults.ADMINISTRATOR;
    private static final String ALICE = "alice";
    private static final String CONNECT = "connect";

    private final Path folder;

    DevUsers(Path folder) {
        this.folder = folder;
    }

    boolean havePasswords() {
        return Files.exists(passwordFile(ADMIN));
    }

    /** Creates what is missing of the passwords and the cluster key, and the CA's certificate for clients. */
    void create(Path key) {
        for (String user : List.of(ALICE, CONNECT, ADMIN)) {
            if (!Files.exists(passwordFile(user))) {
                write(user + ".password", UUID.randomUUID() + "\n");
            }
        }
        write(
                "ca.pem",
                ClusterKey.readOrCreate(key, password(ADMIN)).authority().trusted());
    }

    /** The settings with which Connect workers log in. Their user has no right on the cluster itself. */
    Map<String, String> connectSettings() {
        return Map.of(
                "ottla.connect.user",
                CONNECT,
                "ottla.connect.password.file",
                passwordFile(CONNECT).toString());
    }

    /** Adds alice and connect at the first start, writes admin's and alice's client properties, and returns the text to print. */
    String setUp(HostAndPort kafka) {
        String bootstrap = kafka.asLocalClientSeesIt().toString();
        if (!Files.exists(folder.resolve(ALICE + ".properties"))) {
            addUsers(bootstrap);
        }
        return publish(ADMIN, "may do everything", bootstrap)
                + publish(
                        ALICE,
                        "may use topics, subjects, groups and transactional ids that start with 'alice'",
                        bootstrap)
                + "In another terminal: export OTTLA_CLIENT_CONFIG="
                + Launcher.quote(ofAdministrator().toString());
    }

    /** The client properties that {@link #setUp} writes for admin. */
    Path ofAdministrator() {
        return folder.resolve(ADMIN + ".properties");
    }

    private void addUsers(String bootstrap) {
        AccessControlEntry all =
                new AccessControlEntry("User:" + ALICE, "*", AclOperation.ALL, AclPermissionType.ALLOW);
        List<AclBinding> acls = Stream.of(
                        new ResourcePattern(ResourceType.TOPIC, ALICE, PatternType.PREFIXED),
                        new ResourcePattern(ResourceType.TOPIC, "subject:" + ALICE, PatternType.PREFIXED),
                        new ResourcePattern(ResourceType.GROUP, ALICE, PatternType.PREFIXED),
                        new ResourcePattern(ResourceType.TRANSACTIONAL_ID, ALICE, PatternType.PREFIXED))
                .map(pattern -> new AclBinding(pattern, all))
                .toList();
        List<AclBinding> connectAcls = Stream.of(
                        new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
                        new ResourcePattern(ResourceType.TOPIC, "subject:*", PatternType.LITERAL),
                        new ResourcePattern(ResourceType.GROUP, "*", PatternType.LITERAL),
                        new ResourcePattern(ResourceType.TRANSACTIONAL_ID, "*", PatternType.LITERAL))
                .map(pattern -> new AclBinding(
                        pattern,
                        new AccessControlEntry("User:" + CONNECT, "*", AclOperation.ALL, AclPermissionType.ALLOW)))
                .toList();
        try (Admin admin = Admin.create(new HashMap<String, Object>(clientSettings(ADMIN, bootstrap)))) {
            new Users(admin).store(ALICE, password(ALICE), Users.BOTH_MECHANISMS);
            new Users(admin).store(CONNECT, password(CONNECT), Users.BOTH_MECHANISMS);
            Await.result(admin.createAcls(
                            Stream.concat(acls.stream(), connectAcls.stream()).toList())
                    .all());
        }
    }

    private String publish(String user, String rights, String bootstrap) {
        StringBuilder text = new StringBuilder();
        clientSettings(user, bootstrap)
                .forEach((name, value) ->
                        text.append(name).append('=').append(escape(value)).append('\n'));
        String file = user + ".properties";
        write(file, text.toString());
        return "# " + user + " " + rights + ": " + folder.resolve(file) + "\n" + text + "\n";
    }

    /** Kafka's tools read properties as Latin-1, so a path with other characters needs escapes. */
    private static String escape(String value) {
        return value.chars()
                .mapToObj(c -> c > '~' || c == '\\' ? String.format("\\u%04x", c) : Character.toString(c))
                .collect(Collectors.joining());
    }

    private Map<String, String> clientSettings(String user, String bootstrap) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("bootstrap.servers", bootstrap);
        ClientSecurity.addTrust(settings, folder.resolve("ca.pem"));
        ClientSecurity.addLogin(settings, user, password(user));
        return settings;
    }

    private String password(String user) {
        return Passwords.existing(user, "the password file", passwordFile(user));
    }

    private Path passwordFile(String user) {
        return folder.resolve(user + ".password");
    }

    private void write(String name, String text) {
        try {
            PemFiles.write(folder, name, text);
        } catch (IOException e) {
            throw new CommandFailure("cannot write " + folder.resolve(name) + ": " + FailureMessages.of(e), e);
        }
    }
}

package io.ottla.admin.access;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.InvalidChoiceException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.DuplicateResourceException;

/** Manages SCRAM credentials. The admin client derives the keys, so no broker gets the password. */
public final class Users {
    private static final int ITERATIONS = 4_096;

    /** The credentials of a new user. */
    public static final List<ScramCredentialInfo> BOTH_MECHANISMS = List.of(
            new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, ITERATIONS),
            new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, ITERATIONS));

    private final Admin admin;

    /** A user and the mechanisms by which they can log in. */
    public record User(String name, List<String> mechanisms) {}

    /** Acts with this client's rights. */
    public Users(Admin admin) {
        this.admin = admin;
    }

    /** Refuses a blank name, and a principal in the place of a name. */
    public static void checkName(String user) {
        if (user.isBlank() || user.startsWith("User:")) {
            throw new InvalidChoiceException(
                    "'" + user + "' is not a user name: give one such as alice, without 'User:'");
        }
    }

    /** All users by name. */
    public List<User> list() {
        return all().entrySet().stream()
                .map(user -> new User(
                        user.getKey(),
                        user.getValue().stream()
                                .map(one -> one.mechanism().mechanismName())
                                .toList()))
                .toList();
    }

    /** The credentials of a user; empty if there is no such user. */
    public List<ScramCredentialInfo> credentials(String user) {
        return all().getOrDefault(user, List.of());
    }

    /** Creates or replaces these credentials. */
    public void store(String user, String password, List<ScramCredentialInfo> credentials) {
        alter(credentials.stream()
                .<UserScramCredentialAlteration>map(one -> new UserScramCredentialUpsertion(user, one, password))
                .toList());
    }

    /** Deletes these credentials. */
    public void delete(String user, List<ScramCredentialInfo> credentials) {
        alter(credentials.stream()
                .<UserScramCredentialAlteration>map(one -> new UserScramCredentialDeletion(user, one.mechanism()))
                .toList());
    }

    /** Ottla takes all changes of a user or none, so a refusal leaves the user whole. Kafka takes only one in a request. */
    private void alter(List<UserScramCredentialAlteration> changes) {
        try {
            result(admin.alterUserScramCredentials(changes).all());
        } catch (DuplicateResourceException onlyOne) {
            changes.forEach(
                    one -> result(admin.alterUserScramCredentials(List.of(one)).all()));
        }
    }

    /** SCRAM-SHA-512 comes last, because the client itself may be logged in with it. */
    private Map<String, List<ScramCredentialInfo>> all() {
        Map<String, List<ScramCredentialInfo>> users = new TreeMap<>();
        result(admin.describeUserScramCredentials().all())
                .forEach((name, user) -> users.put(
                        name,
                        user.credentialInfos().stream()
                                .sorted(Comparator.comparing(ScramCredentialInfo::mechanism))
                                .toList()));
        return users;
    }
}

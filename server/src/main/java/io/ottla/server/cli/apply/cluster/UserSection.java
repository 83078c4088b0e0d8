package io.ottla.server.cli.apply.cluster;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.access.Users;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Scope;
import io.ottla.server.cli.apply.state.Value;
import io.ottla.server.cli.options.ClientSecurity;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;

/** Users with SCRAM credentials. No cluster tells a password, so a login compares it. */
final class UserSection implements Section {
    private final Target target;
    private final Remarks remarks;
    private Set<String> named = Set.of();

    UserSection(Target target, Remarks remarks) {
        this.target = target;
        this.remarks = remarks;
    }

    @Override
    public List<Item> read(Map<String, Item> wanted, Scope scope) {
        named = wanted.keySet();
        return Section.concurrently(
                new Users(target.admin()).list(),
                user -> Item.of(new Key.Named(Kind.USERS, user.name()), Map.of())
                        .withFields(Optional.ofNullable(wanted.get(user.name()))
                                .flatMap(UserSection::password)
                                .flatMap(password ->
                                        logsIn(user, password).map(same -> new Value(same ? password : "", true, "")))
                                .map(value -> Map.of(Item.PASSWORD, value))
                                .orElse(Map.of())));
    }

    private static Optional<String> password(Item user) {
        return user.field(Item.PASSWORD).filter(text -> !text.isBlank());
    }

    /** Empty if the caller's listener does not take the user's mechanism. */
    private Optional<Boolean> logsIn(Users.User user, String password) {
        Map<String, String> settings = target.clientSettings();
        if (!ClientSecurity.usesSasl(settings) || user.mechanisms().isEmpty()) {
            return Optional.empty();
        }
        String own = settings.getOrDefault(SaslConfigs.SASL_MECHANISM, "");
        settings.keySet().removeIf(name -> name.startsWith("sasl."));
        settings.put(
                SaslConfigs.SASL_MECHANISM,
                user.mechanisms().contains(own) ? own : user.mechanisms().getLast());
        ClientSecurity.addLogin(settings, user.name(), password);
        try (Admin admin = Admin.create(Map.<String, Object>copyOf(settings))) {
            var _ = result(admin.describeCluster().clusterId());
            return Optional.of(true);
        } catch (SaslAuthenticationException refused) {
            return Optional.of(false);
        } catch (UnsupportedSaslMechanismException other) {
            return Optional.empty();
        }
    }

    @Override
    public void change(List<Change> changes, boolean dryRun) {
        Users users = new Users(target.admin());
        for (Change change : changes) {
            Item user = change.item();
            Optional<String> password = password(user);
            boolean deleted = change.action() == Change.Action.DELETE;
            if (deleted) {
                remarks.lose(change, List.of("Its password is lost, and its connections and tokens end."));
            } else if (change.action() == Change.Action.UPDATE) {
                remarks.lose(change, List.of("Clients with the old password cannot log in any more."));
            } else if (password.isEmpty()) {
                remarks.refuse(user, "a new user needs a password");
            }
            remarks.attempt(user, () -> {
                if (deleted && !dryRun) {
                    users.delete(user.name(), users.credentials(user.name()));
                } else if (!deleted) {
                    Users.checkName(user.name());
                    password.filter(_ -> !dryRun)
                            .ifPresent(text -> users.store(
                                    user.name(),
                                    text,
                                    change.action() == Change.Action.UPDATE
                                            ? users.credentials(user.name())
                                            : Users.BOTH_MECHANISMS));
                }
            });
        }
        if (dryRun) {
            target.requireAlter();
            if (changes.getFirst().action() == Change.Action.DELETE) {
                refuseLockout(changes.stream().map(Change::item).toList());
            }
        }
    }

    /** The cluster keeps its last administrator, and the run needs its own login to the end. */
    private void refuseLockout(List<Item> deleted) {
        Set<String> staying = new HashSet<>(named);
        new Users(target.admin()).list().forEach(user -> staying.add(user.name()));
        deleted.forEach(user -> staying.remove(user.name()));
        Set<String> administrators = superUsers();
        for (Item user : deleted) {
            if (target.isCaller(user.name())) {
                remarks.refuse(user, "this command is logged in with it; name it in the files");
            } else if (administrators.contains(user.name()) && Collections.disjoint(administrators, staying)) {
                remarks.refuse(user, "it is the last administrator with a password; name it in the files");
            }
        }
    }

    /** None without ACLs, because the first user is then an administrator too, and no cluster tells which one that is. */
    private Set<String> superUsers() {
        String listed = target.hasAcls()
                ? new LinkAdmin(target.admin()).brokerSettings().getOrDefault("super.users", "")
                : "";
        return Stream.of(listed.split(";", -1))
                .map(String::strip)
                .filter(principal -> principal.startsWith("User:"))
                .map(principal -> principal.substring("User:".length()))
                .collect(Collectors.toSet());
    }
}

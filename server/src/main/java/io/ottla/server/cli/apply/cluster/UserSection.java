package io.ottla.server.cli.apply.cluster;

import io.ottla.admin.access.Users;
import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Scope;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Users with SCRAM credentials. A password cannot be compared, so only a new user gets the one of the files. */
record UserSection(Target target, Remarks remarks) implements Section {
    @Override
    public List<Item> read(Map<String, Item> wanted, Scope scope) {
        return new Users(target.admin())
                .list().stream()
                        .map(user -> Item.of(new Key.Named(Kind.USERS, user.name()), Map.of()))
                        .toList();
    }

    @Override
    public void change(List<Change> changes, boolean dryRun) {
        Users users = new Users(target.admin());
        for (Change change : changes) {
            Item user = change.item();
            Optional<String> password = user.field(Item.PASSWORD).filter(text -> !text.isBlank());
            boolean deleted = change.action() == Change.Action.DELETE;
            if (deleted) {
                remarks.lose(change, List.of("Its password is lost, and its connections and tokens end."));
            } else if (password.isEmpty()) {
                remarks.refuse(user, "a new user needs a password");
            }
            remarks.attempt(user, () -> {
                if (deleted && !dryRun) {
                    users.delete(user.name(), users.credentials(user.name()));
                } else if (!deleted) {
                    Users.checkName(user.name());
                    password.filter(_ -> !dryRun)
                            .ifPresent(text -> users.store(user.name(), text, Users.BOTH_MECHANISMS));
                }
            });
        }
        if (dryRun) {
            target.requireAlter();
        }
    }
}

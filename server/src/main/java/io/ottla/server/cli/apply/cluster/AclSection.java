package io.ottla.server.cli.apply.cluster;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Scope;
import io.ottla.server.cli.command.FailureMessages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SecurityDisabledException;

/** ACLs. Those that deny are added first and deleted last, so an interrupted run grants nothing that the files deny. */
record AclSection(Target target, Remarks remarks) implements Section {
    private static final int BATCH = 1_000;

    @Override
    public List<Item> read(Map<String, Item> wanted, Scope scope) {
        try {
            return result(target.admin().describeAcls(AclBindingFilter.ANY).values()).stream()
                    .map(acl -> Item.of(new Key.Acl(acl), Map.of()))
                    .toList();
        } catch (SecurityDisabledException off) {
            if (wanted.isEmpty()) {
                return List.of();
            }
            remarks.refuse(wanted.values().iterator().next(), FailureMessages.of(off));
            return List.of();
        }
    }

    @Override
    public void change(List<Change> changes, boolean dryRun) {
        boolean deleted = changes.getFirst().action() == Change.Action.DELETE;
        if (dryRun) {
            if (deleted) {
                changes.forEach(change -> remarks.lose(
                        change,
                        List.of(
                                denies(binding(change))
                                        ? "What it denies may be allowed at once."
                                        : "Clients that need it are refused at once.")));
            }
            target.requireAlter();
            return;
        }
        for (boolean denying : List.of(!deleted, deleted)) {
            List<AclBinding> acls = changes.stream()
                    .map(AclSection::binding)
                    .filter(acl -> denying == denies(acl))
                    .toList();
            for (List<AclBinding> batch : Section.batches(acls, BATCH)) {
                if (deleted) {
                    result(target.admin()
                            .deleteAcls(batch.stream().map(AclBinding::toFilter).toList())
                            .all());
                } else if (!create(batch, changes)) {
                    return;
                }
            }
        }
    }

    private static AclBinding binding(Change change) {
        return ((Key.Acl) change.key()).binding();
    }

    private static boolean denies(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.DENY;
    }

    private boolean create(List<AclBinding> acls, List<Change> changes) {
        var answers = target.admin().createAcls(acls).values();
        changes.forEach(change -> Optional.ofNullable(answers.get(binding(change)))
                .ifPresent(answer -> remarks.attempt(change.item(), () -> result(answer))));
        return answers.values().stream().noneMatch(KafkaFuture::isCompletedExceptionally);
    }
}

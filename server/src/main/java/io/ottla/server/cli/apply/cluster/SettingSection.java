package io.ottla.server.cli.apply.cluster;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.topic.DeadLetterTopic;
import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Scope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.common.config.ConfigResource;

/** The settings of the cluster, or those of groups. A pruned group loses its settings, and keeps its offsets. */
record SettingSection(Kind kind, Admin admin, Remarks remarks) implements Section {
    @Override
    public List<Item> read(Map<String, Item> wanted, Scope scope) {
        Set<String> names = new TreeSet<>(wanted.keySet());
        if (kind == Kind.GROUPS && !scope.isEmpty()) {
            result(admin.listConfigResources(Set.of(ConfigResource.Type.GROUP), new ListConfigResourcesOptions())
                            .all())
                    .stream()
                    .map(ConfigResource::name)
                    .filter(scope::covers)
                    .forEach(names::add);
        } else if (scope.covers("")) {
            names.add("");
        }
        return new Configs(kind, admin, remarks)
                .read(names, wanted).entrySet().stream()
                        .filter(one -> !one.getValue().isEmpty())
                        .map(one -> Item.of(new Key.Named(kind, one.getKey()), one.getValue()))
                        .toList();
    }

    @Override
    public void change(List<Change> changes, boolean dryRun) {
        Configs configs = new Configs(kind, admin, remarks);
        configs.alter(changes, dryRun);
        if (dryRun || changes.getFirst().action() == Change.Action.DELETE) {
            return;
        }
        configs.warnOfIdleSettings(changes);
        for (Change change : changes) {
            change.newSettings()
                    .getOrDefault(DeadLetterTopic.SETTING, Optional.empty())
                    .filter(letters -> !letters.isBlank())
                    .ifPresent(letters -> DeadLetterTopic.obstacle(admin, letters)
                            .ifPresent(why -> remarks.warnings()
                                    .add(change.key().title() + ": failed records will wait, because " + letters + " "
                                            + why)));
        }
    }
}

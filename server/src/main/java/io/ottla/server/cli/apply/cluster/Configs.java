package io.ottla.server.cli.apply.cluster;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.actors.metadata.Mover;
import io.ottla.admin.Settings;
import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Value;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.command.Present;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** The settings of many topics or groups, or of the cluster, in few requests. */
record Configs(Kind kind, Admin admin, Remarks remarks) {
    private static final int BATCH = 250;

    /** The settings that are set on each. A name whose settings the caller may not read is noted, and left out. */
    Map<String, Map<String, Value>> read(Collection<String> names, Map<String, Item> wanted) {
        Map<String, Map<String, Value>> all = new TreeMap<>();
        for (List<String> batch : Section.batches(names, BATCH)) {
            admin.describeConfigs(batch.stream().map(this::resource).toList())
                    .values()
                    .forEach((resource, answer) -> {
                        Item named = wanted.get(resource.name());
                        Runnable reading = () -> all.put(resource.name(), own(resource, result(answer), named));
                        if (named != null) {
                            remarks.attempt(named, reading);
                            return;
                        }
                        try {
                            reading.run();
                        } catch (AuthorizationException | UnknownTopicOrPartitionException e) {
                            remarks.unseen()
                                    .add(new Key.Named(kind, resource.name()).title() + ": " + FailureMessages.of(e));
                        }
                    });
        }
        return all;
    }

    private ConfigResource resource(String name) {
        return new ConfigResource(
                switch (kind) {
                    case TOPICS -> ConfigResource.Type.TOPIC;
                    case GROUPS -> ConfigResource.Type.GROUP;
                    default -> ConfigResource.Type.BROKER;
                },
                name);
    }

    private Map<String, Value> own(ConfigResource resource, Config config, @Nullable Item wanted) {
        ConfigSource source = Settings.ownSource(resource);
        Map<String, String> typed = wanted == null ? Map.of() : wanted.texts();
        Map<String, Value> values = new HashMap<>();
        for (ConfigEntry entry : config.entries()) {
            if (entry.source() == source && (typed.containsKey(entry.name()) || !isOfMove(entry.name()))) {
                String text = typed.get(entry.name());
                values.put(
                        entry.name(),
                        entry.isSensitive() || entry.value() == null
                                ? new Value(null, true, "")
                                : Value.of(text != null && Settings.hasValue(entry, text) ? text : entry.value()));
            }
        }
        return values;
    }

    /** Ottla and Kafka's tools set these for the time of a move of replicas. */
    private static boolean isOfMove(String setting) {
        return setting.equals(Mover.OPERATOR_THROTTLE) || setting.endsWith(".replication.throttled.replicas");
    }

    /** Changes the settings of each item together. */
    void alter(List<Change> changes, boolean dryRun) {
        List<Change> concerned =
                changes.stream().filter(change -> !change.settings().isEmpty()).toList();
        for (List<Change> batch : Section.batches(concerned, BATCH)) {
            Map<ConfigResource, Collection<AlterConfigOp>> request = new HashMap<>();
            batch.forEach(
                    change -> request.put(resource(change.key().name()), Settings.operations(change.newSettings())));
            var answers = admin.incrementalAlterConfigs(request, new AlterConfigsOptions().validateOnly(dryRun))
                    .values();
            batch.forEach(change -> remarks.attempt(
                    change.item(),
                    () -> result(Present.in(answers, resource(change.key().name())))));
        }
        if (dryRun) {
            var _ = Section.concurrently(concerned, change -> {
                remarks.attempt(
                        change.item(),
                        () -> remarks.lose(change, settings(change).losses(change.newSettings())));
                return change;
            });
        }
    }

    /** Warns once of each setting that these changes have set, and that has no effect. */
    void warnOfIdleSettings(List<Change> changes) {
        Set<String> seen = new HashSet<>();
        for (Change change : changes) {
            if (seen.addAll(change.item().settings().keySet())) {
                try {
                    remarks.warnings()
                            .addAll(settings(change)
                                    .withoutEffect(change.item().settings().keySet()));
                } catch (RetriableException notKnownYet) {
                    seen.removeAll(change.item().settings().keySet());
                }
            }
        }
    }

    private Settings settings(Change change) {
        return switch (kind) {
            case TOPICS -> Settings.ofTopic(admin, change.key().name());
            case GROUPS -> Settings.ofGroup(admin, change.key().name());
            default -> Settings.ofCluster(admin);
        };
    }
}

package io.ottla.protocol.api.config;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.GroupSettings;
import io.ottla.actors.config.LoggerLevels;
import io.ottla.actors.config.RackSettings;
import io.ottla.actors.config.alter.AlterationResult;
import io.ottla.actors.config.alter.ConfigAlteration;
import io.ottla.actors.config.alter.ConfigOperation;
import io.ottla.actors.config.alter.LoggerAlteration;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.limits.level.Capability;
import io.ottla.protocol.api.ContractRules;
import io.ottla.protocol.api.Repeated;
import io.ottla.protocol.api.TopicPolicy;
import io.ottla.protocol.api.config.ConfigAsked.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** Converts a request's configuration changes and passes them to the settings rules. */
final class ConfigDecision {
    private ConfigDecision() {}

    /** Decides on single changes (IncrementalAlterConfigs). */
    static AlterationResult change(ConfigAsked asked, MetadataImage image, BrokerSettings settings) {
        Optional<AlterationResult> fault = unknownOperation(asked.changes());
        if (fault.isPresent()) {
            return fault.get();
        }
        ConfigResource resource = ConfigNames.stored(asked.resource());
        List<ConfigOperation> operations = operations(asked.changes());
        Map<String, Optional<String>> named = new HashMap<>();
        operations.stream()
                .filter(one -> one.kind() == ConfigOperation.Kind.SET || one.kind() == ConfigOperation.Kind.DELETE)
                .forEach(one -> named.put(one.name(), one.value()));
        AlterationResult result = ConfigAlteration.incremental(resource, image.config(resource), operations, settings);
        return withUnchanged(withinRules(resource, image, settings, result), named);
    }

    /** The hashes of the lists that a request appends to or subtracts from. */
    static Map<String, Integer> basis(ConfigAsked asked, MetadataImage image) {
        Map<String, String> present = image.config(ConfigNames.stored(asked.resource()));
        Map<String, Integer> basis = new HashMap<>();
        asked.changes().stream()
                .filter(change -> ConfigOperation.Kind.of(change.operation())
                        .filter(kind -> kind == ConfigOperation.Kind.APPEND || kind == ConfigOperation.Kind.SUBTRACT)
                        .isPresent())
                .forEach(change -> basis.put(change.name(), Objects.hashCode(present.get(change.name()))));
        return basis;
    }

    /** Decides on values that replace all there are (AlterConfigs). */
    static AlterationResult replace(ConfigAsked asked, MetadataImage image, BrokerSettings settings) {
        if (!Repeated.names(asked.changes(), Change::name).isEmpty()) {
            return refused("Error due to duplicate config keys");
        }
        Map<String, Optional<String>> wanted = new HashMap<>();
        asked.changes().forEach(change -> wanted.put(change.name(), Optional.ofNullable(change.value())));
        ConfigResource resource = ConfigNames.stored(asked.resource());
        AlterationResult result = ConfigAlteration.replacing(resource, image.config(resource), wanted, settings);
        return withUnchanged(withinRules(resource, image, settings, result), wanted);
    }

    /** Decides on log levels. */
    static AlterationResult changeLoggers(ConfigAsked asked, LoggerLevels loggers) {
        return unknownOperation(asked.changes())
                .orElseGet(() -> LoggerAlteration.alter(loggers, operations(asked.changes())));
    }

    /** A request that makes no sense. */
    static AlterationResult refused(String message) {
        return new AlterationResult.Refused(Errors.INVALID_REQUEST, message);
    }

    private static AlterationResult withinRules(
            ConfigResource resource, MetadataImage image, BrokerSettings settings, AlterationResult result) {
        if (resource.type() == ConfigResource.Type.TOPIC && result instanceof AlterationResult.Accepted valid) {
            Map<String, String> set = new HashMap<>();
            valid.changes().forEach((name, value) -> value.ifPresent(text -> set.put(name, text)));
            return ContractRules.findFault(image, resource.name(), set)
                    .or(() -> RackSettings.findFault(image, resource.name(), set))
                    .<AlterationResult>map(words -> new AlterationResult.Refused(Errors.INVALID_CONFIG, words))
                    .or(() -> new TopicPolicy(image, settings)
                            .ofSettings(resource.name(), valid.changes())
                            .map(words -> new AlterationResult.Refused(Errors.POLICY_VIOLATION, words)))
                    .orElse(result);
        }
        if (resource.type() == ConfigResource.Type.GROUP
                && result instanceof AlterationResult.Accepted valid
                && valid.changes()
                        .getOrDefault(GroupSettings.ORDER, Optional.empty())
                        .isPresent()
                && !image.allows(Capability.ORDERED_QUEUES)) {
            return new AlterationResult.Refused(
                    Errors.INVALID_CONFIG, Capability.ORDERED_QUEUES.neededBy(GroupSettings.ORDER));
        }
        return result;
    }

    /**
     * Adds the named values that this broker believes to be set already. Its metadata may be behind, so only the controller knows.
     * A request with security settings stays as it is, because an unchanged one asks a listener to reload its files.
     */
    private static AlterationResult withUnchanged(AlterationResult result, Map<String, Optional<String>> named) {
        if (!(result instanceof AlterationResult.Accepted valid)
                || named.keySet().stream().anyMatch(BrokerSettings::isSecuritySetting)) {
            return result;
        }
        Map<String, Optional<String>> changes = new HashMap<>(named);
        changes.putAll(valid.changes());
        return new AlterationResult.Accepted(changes);
    }

    private static Optional<AlterationResult> unknownOperation(List<Change> changes) {
        return changes.stream()
                .filter(change -> ConfigOperation.Kind.of(change.operation()).isEmpty())
                .findFirst()
                .map(change -> refused("Unknown operation type " + change.operation() + " on " + change.name()));
    }

    private static List<ConfigOperation> operations(List<Change> changes) {
        List<ConfigOperation> operations = new ArrayList<>(changes.size());
        for (Change change : changes) {
            ConfigOperation.Kind kind =
                    ConfigOperation.Kind.of(change.operation()).orElseThrow();
            // Tools send an empty value with a removal; it means nothing.
            Optional<String> value =
                    kind == ConfigOperation.Kind.DELETE ? Optional.empty() : Optional.ofNullable(change.value());
            operations.add(new ConfigOperation(change.name(), kind, value));
        }
        return operations;
    }
}

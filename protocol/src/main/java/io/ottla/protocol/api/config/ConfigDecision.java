package io.ottla.protocol.api.config;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.LoggerLevels;
import io.ottla.actors.config.alter.AlterationResult;
import io.ottla.actors.config.alter.ConfigAlteration;
import io.ottla.actors.config.alter.ConfigOperation;
import io.ottla.actors.config.alter.LoggerAlteration;
import io.ottla.actors.controller.state.TierSwitch;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.protocol.api.Repeated;
import io.ottla.protocol.api.TopicPolicy;
import io.ottla.protocol.api.config.ConfigAsked.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
        return withinRules(
                resource,
                image,
                settings,
                ConfigAlteration.incremental(resource, image.config(resource), operations(asked.changes()), settings));
    }

    /** Decides on values that replace all there are (AlterConfigs). */
    static AlterationResult replace(ConfigAsked asked, MetadataImage image, BrokerSettings settings) {
        if (!Repeated.names(asked.changes(), Change::name).isEmpty()) {
            return refused("Error due to duplicate config keys");
        }
        Map<String, Optional<String>> wanted = new HashMap<>();
        asked.changes().forEach(change -> wanted.put(change.name(), Optional.ofNullable(change.value())));
        ConfigResource resource = ConfigNames.stored(asked.resource());
        return withinRules(
                resource,
                image,
                settings,
                ConfigAlteration.replacing(resource, image.config(resource), wanted, settings));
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
            return TierSwitch.findLevelFault(image, set)
                    .<AlterationResult>map(words -> new AlterationResult.Refused(Errors.INVALID_CONFIG, words))
                    .or(() -> new TopicPolicy(image, settings)
                            .ofSettings(resource.name(), valid.changes())
                            .map(words -> new AlterationResult.Refused(Errors.POLICY_VIOLATION, words)))
                    .orElse(result);
        }
        return result;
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

package io.ottla.protocol.api.config;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.alter.AlterationResult;
import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.controller.Controller.ConfigResult;
import io.ottla.actors.controller.Controller.ConfigsAltered;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.limits.conventions.ContractSettings;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.ContractSchemas;
import io.ottla.protocol.api.Deadlines;
import io.ottla.protocol.api.LaterReply;
import io.ottla.protocol.api.Repeated;
import io.ottla.protocol.listener.ListenerSecurity;
import io.ottla.protocol.listener.SecurityChanges;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Changes settings: log levels on this node at once, everything else through the controller; each resource for itself. */
final class ConfigChanges {
    private static final int ATTEMPTS = 100;

    private final Broker broker;
    private final LogLevels logLevels;
    private final Function<String, Optional<ListenerSecurity>> running;
    private final ContractSchemas schemas;

    ConfigChanges(
            Broker broker,
            LogLevels logLevels,
            Function<String, Optional<ListenerSecurity>> running,
            ContractSchemas schemas) {
        this.schemas = schemas;
        this.broker = broker;
        this.logLevels = logLevels;
        this.running = running;
    }

    Broker broker() {
        return broker;
    }

    /** Changes single settings. The stage does not fail. */
    CompletionStage<List<ConfigOutcome>> change(Access access, List<ConfigAsked> asked, boolean validateOnly) {
        return change(access, asked, validateOnly, ATTEMPTS);
    }

    /** An APPEND or SUBTRACT is computed again if another request has changed its list meanwhile. */
    private CompletionStage<List<ConfigOutcome>> change(
            Access access, List<ConfigAsked> asked, boolean validateOnly, int attempts) {
        return new Attempt(access, false, validateOnly).make(asked).thenCompose(outcomes -> {
            List<ConfigOutcome> settled = new ArrayList<>(outcomes);
            settled.removeIf(outcome -> outcome.error() == ConfigChange.OUTDATED);
            if (settled.size() == outcomes.size() || attempts == 1) {
                return CompletableFuture.completedFuture(outcomes);
            }
            List<ConfigAsked> outdated = new ArrayList<>(asked);
            settled.forEach(outcome ->
                    outdated.removeIf(one -> one.key().equals(outcome.asked().key())));
            return change(access, outdated, validateOnly, attempts - 1)
                    .thenApply(later ->
                            Stream.concat(settled.stream(), later.stream()).toList());
        });
    }

    /** Replaces all dynamic settings of each resource. The stage does not fail. */
    CompletionStage<List<ConfigOutcome>> replace(Access access, List<ConfigAsked> asked, boolean validateOnly) {
        return new Attempt(access, true, validateOnly).make(asked);
    }

    /** One request. */
    private final class Attempt {
        private final ClusterView cluster;
        private final boolean replacing;
        private final boolean validateOnly;
        private final List<ConfigOutcome> outcomes = new ArrayList<>();
        private final Map<ConfigResource, ConfigAsked> accepted = new LinkedHashMap<>();
        private final List<ConfigChange> changes = new ArrayList<>();

        Attempt(Access access, boolean replacing, boolean validateOnly) {
            this.cluster = ClusterView.now(broker, access);
            this.replacing = replacing;
            this.validateOnly = validateOnly;
        }

        CompletionStage<List<ConfigOutcome>> make(List<ConfigAsked> asked) {
            if (asked.stream().noneMatch(one -> one.aboutSecurity() || LinkRequests.mayBlock(cluster, one))) {
                return submit(asked);
            }
            // These checks read key stores or resolve host names.
            return CompletableFuture.completedFuture(asked)
                    .thenComposeAsync(this::submit, broker.diskReads())
                    .exceptionally(failure -> ConfigOutcome.all(asked, LaterReply.errorOf(api(), failure)));
        }

        private CompletionStage<List<ConfigOutcome>> submit(List<ConfigAsked> asked) {
            ConfigRefusal twice = ConfigRefusal.invalid("Each resource must appear at most once.");
            Repeated.names(asked, ConfigAsked::key).forEach(key -> outcomes.add(ConfigOutcome.refused(key, twice)));
            Repeated.without(asked, ConfigAsked::key).forEach(this::consider);
            return schemas.findFaults(newContracts()).thenCompose(this::submitOthers);
        }

        /** All settings that each topic would have whose contract changes. */
        private Map<String, Map<String, String>> newContracts() {
            Map<String, Map<String, String>> byTopic = new HashMap<>();
            for (ConfigChange change : changes) {
                if (change.resource().type() == ConfigResource.Type.TOPIC
                        && change.values().keySet().stream().anyMatch(ContractSettings.NAMES::contains)) {
                    Map<String, String> settings = new HashMap<>(cluster.image().config(change.resource()));
                    change.values().forEach((name, value) -> settings.compute(name, (_, _) -> value.orElse(null)));
                    byTopic.put(change.resource().name(), settings);
                }
            }
            return byTopic;
        }

        private CompletionStage<List<ConfigOutcome>> submitOthers(Map<String, String> faultsByTopic) {
            faultsByTopic.forEach((topic, fault) -> {
                ConfigResource resource = ConfigResource.topic(topic);
                changes.removeIf(change -> change.resource().equals(resource));
                outcomes.add(new ConfigOutcome(
                        Objects.requireNonNull(accepted.remove(resource)), Errors.INVALID_CONFIG, fault));
            });
            if (changes.isEmpty()) {
                return CompletableFuture.completedFuture(outcomes);
            }
            return broker.controller()
                    .alterConfigs(changes, validateOnly, Deadlines.UNTOLD)
                    .thenApply(this::decided)
                    .exceptionally(failure -> failed(LaterReply.errorOf(api(), failure)));
        }

        private ApiKeys api() {
            return replacing ? ApiKeys.ALTER_CONFIGS : ApiKeys.INCREMENTAL_ALTER_CONFIGS;
        }

        private void consider(ConfigAsked asked) {
            Optional<ReservedResource.Changer> reserved =
                    ReservedResource.of(asked.resource()).flatMap(ReservedResource::changer);
            if (!replacing && reserved.isPresent()) {
                conclude(asked, reserved.get().change(cluster, asked));
                return;
            }
            Optional<ConfigRefusal> fault = ConfigAccess.fault(cluster, Operation.ALTER_CONFIGS, asked.resource())
                    .or(() -> asked.meansAllTopics()
                            ? Optional.of(ConfigRefusal.invalid("Default topic resources are not allowed."))
                            : Optional.empty())
                    .or(() -> ConfigNames.fault(broker.nodeId(), asked.resource()));
            if (fault.isPresent()) {
                outcomes.add(ConfigOutcome.refused(asked, fault.get()));
                return;
            }
            AlterationResult result = decide(asked);
            if (result instanceof AlterationResult.Accepted valid && touchesSecurity(asked, valid)) {
                result = SecurityChanges.prepare(broker, running, valid.changes(), validateOnly);
            }
            Optional<ConfigRefusal> forbidden = result instanceof AlterationResult.Accepted valid
                    ? DeadLetterAccess.fault(cluster, asked.resource(), valid.changes())
                    : Optional.empty();
            if (forbidden.isPresent()) {
                outcomes.add(ConfigOutcome.refused(asked, forbidden.get()));
            } else {
                conclude(asked, result);
            }
        }

        private void conclude(ConfigAsked asked, AlterationResult result) {
            if (result instanceof AlterationResult.Refused refused) {
                outcomes.add(new ConfigOutcome(asked, refused.error(), refused.message()));
            } else if (result instanceof AlterationResult.Accepted ok) {
                accept(asked, ok.changes());
            }
        }

        /** AlterConfigs also removes the settings that it does not name. */
        private static boolean touchesSecurity(ConfigAsked asked, AlterationResult.Accepted valid) {
            return asked.aboutSecurity()
                    || (asked.aboutOneBroker()
                            && valid.changes().keySet().stream().anyMatch(BrokerSettings::isSecuritySetting));
        }

        private AlterationResult decide(ConfigAsked asked) {
            if (asked.aboutLoggers() && replacing) {
                return ConfigDecision.refused("Unexpected resource type BROKER_LOGGER.");
            }
            if (asked.aboutLoggers()) {
                return ConfigDecision.changeLoggers(asked, logLevels);
            }
            return replacing
                    ? ConfigDecision.replace(
                            asked, cluster.image(), broker.settings().get())
                    : ConfigDecision.change(
                            asked, cluster.image(), broker.settings().get());
        }

        private void accept(ConfigAsked asked, Map<String, Optional<String>> values) {
            if (!asked.aboutLoggers()) {
                ConfigResource resource = ConfigNames.stored(asked.resource());
                accepted.put(resource, asked);
                changes.add(new ConfigChange(
                        resource, values, replacing ? Map.of() : ConfigDecision.basis(asked, cluster.image())));
                return;
            }
            if (!validateOnly) {
                values.forEach(logLevels::set);
            }
            outcomes.add(new ConfigOutcome(asked, Errors.NONE, ""));
        }

        private List<ConfigOutcome> decided(ConfigsAltered altered) {
            List<ConfigOutcome> all = new ArrayList<>(outcomes);
            for (ConfigResult result : altered.results()) {
                ConfigAsked asked = accepted.get(result.resource());
                if (asked == null) {
                    throw new IllegalStateException("an answer about " + result.resource() + ", which nobody changed");
                }
                all.add(new ConfigOutcome(asked, result.error(), result.message()));
            }
            return all;
        }

        private List<ConfigOutcome> failed(Errors error) {
            List<ConfigOutcome> all = new ArrayList<>(outcomes);
            all.addAll(ConfigOutcome.all(List.copyOf(accepted.values()), error));
            return all;
        }
    }
}

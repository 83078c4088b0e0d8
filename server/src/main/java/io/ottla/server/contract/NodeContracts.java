package io.ottla.server.contract;

import akka.actor.Cancellable;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.limits.conventions.ContractSettings;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.parts.ContractCounts;
import io.ottla.parts.ContractPreview;
import io.ottla.parts.PartContext;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ContractSchemas;
import io.ottla.protocol.api.records.Contracts;
import io.ottla.records.contract.Breach;
import io.ottla.records.contract.Contract;
import io.ottla.registry.api.RegistryPart;
import io.ottla.registry.store.RegistrySettings;
import io.ottla.server.options.PartSettings;
import io.ottla.server.schedule.Intake;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The data contracts of a node. It starts no thread and no client until a topic has a contract. */
public final class NodeContracts implements ContractSchemas, AutoCloseable {
    private static final Duration TEND_EVERY = Duration.ofSeconds(5);

    private final PartContext node;
    private final Broker broker;
    private final ContractCounts counts;
    private final ContractChecks checks;
    private final RegistryView registry;
    /** False if the parts serve another cluster, whose topics and schemas this node does not judge. */
    private final boolean servesItself;

    private final Cancellable tending;
    private volatile long scannedSequenceNr = -1;
    private volatile boolean inUse;

    /** Closing it makes all further batches of topics with a contract retry. */
    public NodeContracts(PartContext node, Broker broker) {
        this.node = node;
        this.broker = broker;
        counts = ContractCounts.of(node);
        servesItself = node.settings(PartSettings.CLIENTS).getString("bootstrap.servers") == null;
        registry = new RegistryView(() -> servesItself ? RegistryPart.reader(node) : RegistryPart.separate(node));
        checks = new ContractChecks(registry, counts, () -> new Intake(broker));
        node.export(this::metrics);
        ContractPreview.of(node).use(servesItself ? this::refusal : NodeContracts::refusalElsewhere);
        tending = node.system()
                .scheduler()
                .scheduleWithFixedDelay(
                        TEND_EVERY, TEND_EVERY, this::tend, node.system().executionContext());
    }

    /** What the broker asks. */
    public Contracts checks() {
        return checks;
    }

    /** A contract that exists may always begin to only count, so that an operator can let its records in. */
    @Override
    public CompletionStage<Map<String, String>> findFaults(Map<String, Map<String, String>> settings) {
        List<Contract> changed = settings.entrySet().stream()
                .filter(topic -> ContractSettings.isOn(topic.getValue()))
                .map(topic -> Contract.of(topic.getKey(), topic.getValue()))
                .filter(contract -> {
                    Map<String, String> before =
                            broker.metadata().image().config(ConfigResource.topic(contract.topic()));
                    return !contract.isOfIds()
                            && (!ContractSettings.isOn(before)
                                    || (contract.refuses() && !contract.equals(Contract.of(contract.topic(), before))));
                })
                .toList();
        return changed.isEmpty() || !node.hasTopic(RegistrySettings.TOPIC)
                ? NONE.findFaults(settings)
                : checks.findUncheckable(changed);
    }

    private Optional<String> refusal(String principal, String client, ProducerRecord<byte[], byte[]> record) {
        if (record.topic().equals(ScheduledTopic.NAME)) {
            try {
                return new Intake(broker).preview(principal, record).flatMap(later -> breach(principal, client, later));
            } catch (IllegalArgumentException refused) {
                return Optional.of(String.valueOf(refused.getMessage()));
            }
        }
        return breach(principal, client, record);
    }

    /** The other cluster may be one that would store a scheduled record, and never deliver it. */
    private static Optional<String> refusalElsewhere(
            String principal, String client, ProducerRecord<byte[], byte[]> record) {
        return Optional.of("This node serves another cluster, and schedules no records there")
                .filter(_ -> record.topic().equals(ScheduledTopic.NAME));
    }

    private Optional<String> breach(String principal, String client, ProducerRecord<byte[], byte[]> record) {
        MetadataImage image = broker.metadata().image();
        Map<String, String> settings = image.config(ConfigResource.topic(record.topic()));
        if (!ContractSettings.isOn(settings)) {
            return Optional.empty();
        }
        Contract contract = Contract.of(record.topic(), settings);
        Optional<Breach> found = contract.refuses() ? checks.preview(principal, contract, record) : Optional.empty();
        found.ifPresent(
                breach -> counts.add(record.topic(), breach.cause().label(), true, 1, client, Findings.reason(breach)));
        return found.map(
                breach -> "The record breaks the contract of topic " + record.topic() + ". " + Findings.reason(breach));
    }

    /** A broker follows the registry unasked. So it learns of deletions, and knows the schemas when it takes over during an outage. */
    private void tend() {
        MetadataImage image = broker.metadata().image();
        if (image.sequenceNr() != scannedSequenceNr) {
            scannedSequenceNr = image.sequenceNr();
            inUse = image.brokers().containsKey(broker.nodeId())
                    && image.configs().entrySet().stream()
                            .anyMatch(one -> one.getKey().type() == ConfigResource.Type.TOPIC
                                    && ContractSettings.isOn(one.getValue()));
            counts.forgetDeletedTopics();
        }
        if (inUse && node.hasTopic(RegistrySettings.TOPIC)) {
            checks.refresh();
        }
    }

    private MetricSnapshots metrics() {
        CounterSnapshot.Builder wrong = CounterSnapshot.builder()
                .name("ottla_contract_violations")
                .help("Records that broke their topic's data contract");
        CounterSnapshot.Builder undecided = CounterSnapshot.builder()
                .name("ottla_contract_undecided_batches")
                .help("Batches whose data contract the node could not check at the time");
        for (ContractCounts.Count count : counts.all()) {
            Labels labels = Labels.of("topic", count.topic(), "mode", count.refused() ? "refuse" : "count");
            boolean isUndecided = count.cause().equals(ContractCounts.UNDECIDED);
            (isUndecided ? undecided : wrong)
                    .dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                            .labels(isUndecided ? labels : labels.add("cause", count.cause()))
                            .value((double) count.records())
                            .build());
        }
        return MetricSnapshots.of(wrong.build(), undecided.build());
    }

    @Override
    public void close() {
        tending.cancel();
        checks.close();
        if (!servesItself) {
            registry.closeRegistry();
        }
    }
}

package io.ottla.connect.node;

import static io.ottla.clients.KafkaResults.result;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.clients.ClusterClients;
import io.ottla.connect.state.ConfigRecords;
import io.ottla.connect.state.ConfigState;
import io.ottla.connect.state.Entry;
import io.ottla.connect.state.Placement;
import io.ottla.connect.state.StatusBoard;
import io.ottla.connect.state.StatusState;
import io.ottla.connect.state.StoredConnector;
import io.ottla.connect.state.Unit;
import io.ottla.web.endpoint.HttpError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** The config, status and placement topics, with the state that was read from them. Writes block. Thread-safe. */
public final class InternalTopics {
    private static final int READ_TIMEOUT_MS = 2_000;
    /** Kafka's group can be empty for a moment, when its workers have missed their session. */
    private static final int EMPTY_CHECKS = 3;

    private final ConfigState configs = new ConfigState();
    private final StatusState statuses = new StatusState();
    private final Placement placement;
    private final StatusBoard board;
    private final ConnectSettings settings;
    private final Admin admin;
    private final EntryLog configLog;
    private final EntryLog statusLog;
    private final EntryLog placementLog;
    private final ConfigWriter configWriter;
    private final Producer<byte[], byte[]> producer;
    private final Producer<byte[], byte[]> placementProducer;
    private final int placementTimeoutMs;
    private int emptyChecks = EMPTY_CHECKS;
    private volatile boolean loaded;
    private volatile boolean kafkaWorkers;

    InternalTopics(ConnectSettings settings, ClusterClients clients, String self) {
        this.settings = settings;
        placement = new Placement(self, settings.sessionTimeoutMs() / Coordinator.ROUND_MS);
        board = new StatusBoard(self, settings.stallMs(), statuses, placement);
        // The brokers know this client id, and do not hold its topics against their rules.
        admin = clients.admin("ottla-connect-topics", EntryLog.TIMEOUT);
        TopicSetup topics = new TopicSetup(admin, settings);
        configLog = new EntryLog(topics.ensure("config", 1), admin);
        topics.ensure("offset", 25);
        statusLog = new EntryLog(topics.ensure("status", 5), admin);
        // Created last, because it activates Connect on the other nodes.
        placementLog = new EntryLog(topics.ensure("placement", 1), admin);
        configWriter = new ConfigWriter(clients, configLog, settings.group());
        Map<String, Object> sending = new HashMap<>(EntryLog.QUICK_RETRIES);
        sending.putAll(Map.of(
                "linger.ms", 0, "max.block.ms", 10_000, "request.timeout.ms", 3_000, "delivery.timeout.ms", 10_000));
        producer = clients.producer("connect-status", sending);
        // An unanswered heartbeat or fetch is retried before the session expires.
        placementTimeoutMs = Math.min(READ_TIMEOUT_MS, settings.sessionTimeoutMs() / 2);
        sending.put("request.timeout.ms", placementTimeoutMs);
        placementProducer = clients.producer("connect-placement", sending);
    }

    void load(ClusterClients clients, LogLevels levels) {
        configLog.follow(clients, READ_TIMEOUT_MS, (offset, entry) -> {
            configs.apply(offset, entry);
            JsonNode value = entry.value();
            if (loaded && value != null && entry.key().startsWith(ConfigRecords.LOGGER)) {
                levels.set(
                        entry.key().substring(ConfigRecords.LOGGER.length()),
                        value.path("level").asText());
            }
        });
        statusLog.follow(clients, READ_TIMEOUT_MS, (offset, entry) -> statuses.apply(entry));
        placementLog.follow(clients, placementTimeoutMs, placement::apply);
        checkKafkaWorkers();
        catchUp();
        statusLog.catchUp();
        loaded = true;
    }

    /** The connectors, with every change that any node has acknowledged. Blocks. */
    public ConfigState currentConfigs() {
        configLog.catchUp();
        return configs;
    }

    /** Changes one connector atomically. The decision sees its latest state, and may run several times. Returns the state that it saw last. */
    public Optional<StoredConnector> change(String name, Function<Optional<StoredConnector>, List<Entry>> decision) {
        AtomicReference<StoredConnector> seen = new AtomicReference<>();
        write(() -> {
            Optional<StoredConnector> latest = configs.connector(name);
            seen.set(latest.orElse(null));
            return decision.apply(latest);
        });
        return Optional.ofNullable(seen.get());
    }

    /** Appends to the config topic. */
    public void write(Supplier<List<Entry>> decision) {
        requireNoKafkaWorkers();
        configWriter.write(decision);
    }

    /** Throws a 503 while Kafka's own workers run these connectors. */
    public void requireNoKafkaWorkers() {
        if (kafkaWorkers) {
            throw HttpError.of(
                    503,
                    "Kafka Connect workers of group " + settings.group()
                            + " are running; stop them, and this cluster takes over their connectors");
        }
    }

    /** The unit's status as last reported or read. */
    public StatusState.Stored status(Unit unit) {
        return board.status(unit, System.currentTimeMillis());
    }

    /** The status topic as last read. */
    public StatusState statuses() {
        return statuses;
    }

    /** Asks the owners of these units to restart them. */
    public void restart(List<Unit> units) {
        writePlacement(units.stream().map(Placement::restart).toList());
    }

    /** Empties the list of topics that a connector has used. */
    public void resetTopics(String connector) {
        statusLog.catchUp();
        writeStatus(statuses.resetTopics(connector));
    }

    ConfigState configs() {
        return configs;
    }

    StatusBoard board() {
        return board;
    }

    Placement placement() {
        return placement;
    }

    void catchUp() {
        configLog.catchUp();
        placementLog.catchUp();
    }

    void writeStatus(List<Entry> entries) {
        statusLog.readBack(statusLog.send(producer, entries));
    }

    void writePlacement(List<Entry> entries) {
        placementLog.readBack(placementLog.send(placementProducer, entries));
    }

    /** Does not wait: closing the clients flushes the record. */
    void leave() {
        placementLog.send(placementProducer, List.of(placement.leave()));
    }

    boolean hasKafkaWorkers() {
        return kafkaWorkers;
    }

    void checkKafkaWorkers() {
        List<String> group = List.of(settings.group());
        boolean hasMembers = exists(group)
                && result(admin.describeClassicGroups(group).all()).values().stream()
                        .anyMatch(found -> "connect".equals(found.protocol())
                                && !found.members().isEmpty());
        emptyChecks = hasMembers ? 0 : Math.min(EMPTY_CHECKS, emptyChecks + 1);
        kafkaWorkers = emptyChecks < EMPTY_CHECKS;
    }

    /** Unlike {@code describeClassicGroups}, this call logs no error for a missing group. */
    private boolean exists(List<String> group) {
        return result(admin.describeConsumerGroups(group)
                .all()
                .toCompletionStage()
                .handle((found, error) -> !isMissing(error))
                .toCompletableFuture());
    }

    /** A retriable error proves nothing, and is thrown. */
    private static boolean isMissing(@Nullable Throwable error) {
        if (error instanceof RetriableException unknown) {
            throw unknown;
        }
        return error != null && (error instanceof GroupIdNotFoundException || isMissing(error.getCause()));
    }
}

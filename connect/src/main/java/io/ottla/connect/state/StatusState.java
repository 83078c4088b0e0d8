package io.ottla.connect.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.parts.stall.Stall;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The contents of Kafka Connect's status topic, and the records that bring it up to date. Thread-safe. */
public final class StatusState {
    private static final String STATUS = "status-";
    private static final String TOPIC = "status-topic-";
    private static final String OF_CONNECTOR = ":connector-";

    private final Map<Unit, Stored> statuses = new HashMap<>();
    private final Map<Unit, Long> writtenMs = new HashMap<>();
    private final Set<String> topicKeys = new TreeSet<>();

    /** A status and the {@link NodeName} of the node that reported it. */
    public record Stored(String worker, Status status) {}

    /** Applies the next record. */
    public synchronized void apply(Entry entry) {
        JsonNode value = entry.value();
        if (value == null) {
            topicKeys.remove(entry.key());
            Unit.parse(STATUS, entry.key()).ifPresent(unit -> {
                statuses.remove(unit);
                writtenMs.remove(unit);
            });
        } else if (entry.key().startsWith(TOPIC) && entry.key().contains(OF_CONNECTOR)) {
            topicKeys.add(entry.key());
        } else {
            Stored stored = decode(value);
            Unit.parse(STATUS, entry.key()).ifPresent(unit -> {
                statuses.put(unit, stored);
                writtenMs.put(unit, value.path("at_ms").asLong(Long.MAX_VALUE));
            });
        }
    }

    /** The status that the unit's live owner reported, with its ages as of now; else UNASSIGNED. */
    synchronized Stored of(Unit unit, Optional<String> owner, long nowMs) {
        long ageMs = Math.max(0, nowMs - writtenMs.getOrDefault(unit, nowMs));
        return reported(unit, owner)
                .map(stored -> new Stored(stored.worker(), stored.status().agedBy(ageMs)))
                .orElseGet(() -> new Stored(owner.orElse(""), Status.of(Status.State.UNASSIGNED, null)));
    }

    synchronized Optional<Stored> reported(Unit unit, Optional<String> owner) {
        return Optional.ofNullable(statuses.get(unit)).filter(stored -> owner.equals(Optional.of(stored.worker())));
    }

    /** The stall in the unit's last status, whoever wrote it. */
    synchronized Optional<Stall> stall(Unit unit) {
        return Optional.ofNullable(statuses.get(unit))
                .flatMap(stored -> stored.status().stall());
    }

    /** Whether a task of the connector has not yet reported its end. */
    public synchronized boolean hasTasks(String connector) {
        return statuses.keySet().stream()
                .anyMatch(unit -> unit.hasTask() && unit.connector().equals(connector));
    }

    /** The records that publish this node's statuses, and delete those of ended units and expired nodes. */
    public synchronized List<Entry> updates(String self, Map<Unit, Status> local, Placement placement, long nowMs) {
        List<Entry> entries = new ArrayList<>();
        String workerId = NodeName.address(self);
        local.forEach((unit, current) -> {
            Status status = current.lasting();
            boolean published = reported(unit, Optional.of(self))
                    .filter(stored -> stored.status().timeless().equals(status.timeless()))
                    .isPresent();
            if (!published && placement.epoch(unit).isPresent()) {
                // Generation 0 lets every status of a Kafka worker replace this one.
                ObjectNode value = status.json(workerId)
                        .put("node", self)
                        .put("trace", status.trace())
                        .put("generation", 0)
                        .put("at_ms", nowMs);
                value.set("progress", ConnectJson.tree(status.progress()));
                entries.add(new Entry(STATUS + unit.key(), value));
            }
        });
        statuses.forEach((unit, stored) -> {
            if (!local.containsKey(unit) && (stored.worker().equals(self) || !placement.isLive(stored.worker()))) {
                entries.add(Entry.tombstone(STATUS + unit.key()));
            }
        });
        return entries;
    }

    /** The topics that a connector has used (KIP-558). */
    public synchronized List<String> topics(String connector) {
        return topicKeys.stream()
                .filter(key -> key.substring(key.indexOf(':')).equals(OF_CONNECTOR + connector))
                .map(key -> key.substring(TOPIC.length(), key.indexOf(':')))
                .toList();
    }

    /** The records that empty a connector's list of topics. */
    public List<Entry> resetTopics(String connector) {
        return topics(connector).stream()
                .map(topic -> Entry.tombstone(TOPIC + topic + OF_CONNECTOR + connector))
                .toList();
    }

    /** The record that adds a topic to a connector's list. */
    public static Entry topicUsed(Unit task, String topic, long nowMs) {
        ObjectNode value = ConnectJson.object();
        value.putObject("topic")
                .put("name", topic)
                .put("connector", task.connector())
                .put("task", task.task())
                .put("discoverTimestamp", nowMs);
        return new Entry(TOPIC + topic + OF_CONNECTOR + task.connector(), value);
    }

    private static Stored decode(JsonNode value) {
        Status.State state = Arrays.stream(Status.State.values())
                .filter(known -> known.name().equals(value.path("state").asText()))
                .findFirst()
                .orElse(Status.State.UNASSIGNED);
        return new Stored(
                value.path("node").asText(value.path("worker_id").asText()),
                new Status(
                        state,
                        value.path("trace").textValue(),
                        value.path("version").asText(),
                        ConnectJson.strings(value.path("progress"))));
    }
}

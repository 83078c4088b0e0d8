package io.ottla.connect.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One node's view of the placement topic, and the records that it writes to it. The last owner record of a unit
 * counts, whoever wrote it, so nodes that have read equally far agree. The first active node places units. Nodes go by their
 * {@link NodeName}. Thread-safe.
 */
public final class Placement {
    private static final String NODE = "node-";
    private static final String OWNER = "owner-";
    private static final String RESTART = "restart-";
    private static final String LACKS = "lacks";
    private static final String SETTINGS = "settings";
    /** A node that has just started listens for this long before it places anything. */
    private static final int LISTENING_ROUNDS = 4;

    private final String self;
    private final Liveness liveness;
    private final Map<Unit, Owner> owners = new LinkedHashMap<>();
    private final Map<Unit, Long> restarts = new HashMap<>();
    private final Map<String, GenerationGate.Outlook> outlooks = new HashMap<>();

    /** The connectors that each node cannot run. */
    private final Map<String, Set<String>> lacks = new HashMap<>();

    /** For each node that took part in the last round, the connectors that it could not run. */
    private Map<String, Set<String>> previousLacks = Map.of();

    /** The fingerprints of the settings that decide how tasks write. */
    private final Map<String, Integer> settings = new HashMap<>();

    /** Where other nodes took the units that still run here. That must outlast the deletion of their owner records. */
    private final Map<Unit, Long> taken = new HashMap<>();

    private long lastUse = -1;
    /** The offset at which another node last ended this node's session. */
    private long lastExpiry = -1;

    /** If the two nodes differ, the first stops the unit and then hands it to the second. The first has owned it since {@code firstEpoch}. */
    private record Owner(String node, String next, long epoch, long firstEpoch) {}

    /** A view in which a node expires after missing this many rounds. */
    public Placement(String self, int sessionRounds) {
        this.self = self;
        this.liveness = new Liveness(sessionRounds);
    }

    /** This node's heartbeat. */
    public Entry heartbeat() {
        return new Entry(NODE + self, ConnectJson.object());
    }

    /** This node's heartbeat with its outlook, the connectors that it cannot run, and the fingerprint of its settings. */
    public Entry heartbeat(GenerationGate.Outlook outlook, Set<String> lacking, int fingerprint) {
        ObjectNode value = ((ObjectNode) ConnectJson.tree(outlook)).put(SETTINGS, fingerprint);
        return new Entry(NODE + self, lacking.isEmpty() ? value : value.set(LACKS, ConnectJson.tree(lacking)));
    }

    /** Whether a task would write in another way after a move between two live nodes. */
    public synchronized boolean hasUnequalSettings() {
        return liveness.active().stream()
                        .filter(settings::containsKey)
                        .map(settings::get)
                        .distinct()
                        .count()
                > 1;
    }

    /** An operator's word that the connectors of a {@link Standby} may start. */
    public static Entry start() {
        return new Entry("started", ConnectJson.object());
    }

    /** The offset of the last record that shows that connectors run or may run; -1 without one. */
    synchronized long lastUse() {
        return lastUse;
    }

    /** Whether another live node can run this connector. */
    public synchronized boolean runsElsewhere(String connector) {
        return liveness.active().stream().anyMatch(node -> !node.equals(self) && canRun(node, connector));
    }

    private boolean canRun(String node, String connector) {
        return !lacks.getOrDefault(node, Set.of()).contains(connector);
    }

    /** The outlooks of the other live nodes. */
    public synchronized List<GenerationGate.Outlook> outlooks() {
        return outlooks.entrySet().stream()
                .filter(node -> !node.getKey().equals(self) && liveness.isLive(node.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The offset of the last request to restart the unit; -1 if there is none. */
    public synchronized long lastRestart(Unit unit) {
        return restarts.getOrDefault(unit, -1L);
    }

    /** Releases this node's units without waiting for its session to expire. */
    public Entry leave() {
        return Entry.tombstone(NODE + self);
    }

    /** Makes the owner restart a unit. */
    public static Entry restart(Unit unit) {
        return new Entry(RESTART + unit.key(), ConnectJson.object());
    }

    /** Applies the next record. */
    public synchronized void apply(long offset, Entry entry) {
        String key = entry.key();
        JsonNode value = entry.value();
        lastUse = value == null || key.startsWith(RESTART) ? lastUse : offset;
        if (key.startsWith(NODE) && value == null) {
            lastExpiry = key.equals(NODE + self) ? offset : lastExpiry;
            lacks.remove(key.substring(NODE.length()));
            settings.remove(key.substring(NODE.length()));
            liveness.left(key.substring(NODE.length()));
            outlooks.remove(key.substring(NODE.length()));
        } else if (key.startsWith(NODE) && value != null) {
            heard(key.substring(NODE.length()), value);
        } else if (value == null) {
            Unit.parse(OWNER, key).ifPresent(owners::remove);
            Unit.parse(RESTART, key).ifPresent(restarts::remove);
        } else {
            Unit.parse(OWNER, key)
                    .ifPresent(unit -> setOwner(
                            unit,
                            value.path("node").asText(),
                            value.path("next").asText(),
                            offset));
            Unit.parse(RESTART, key).ifPresent(unit -> restarts.put(unit, offset));
        }
    }

    /** Present if this node is to run the unit. The number grows with each change of owner and each restart request. */
    public synchronized Optional<Long> epoch(Unit unit) {
        return Optional.ofNullable(owners.get(unit))
                .filter(owner -> owner.node().equals(self) && owner.next().equals(self))
                .map(owner -> Math.max(owner.epoch(), restarts.getOrDefault(unit, -1L)));
    }

    /**
     * Whether another node has owned the unit since this epoch. A stopped unit is lost with this node's session, because its offsets may
     * have been changed since.
     */
    public synchronized boolean hasLost(Unit unit, long epoch) {
        Owner owner = owners.get(unit);
        if (taken.getOrDefault(unit, -1L) > epoch) {
            return true;
        }
        return owner == null ? lastExpiry > epoch : !owner.node().equals(self) || owner.firstEpoch() > epoch;
    }

    /** The unit's owner, if it is live. */
    public synchronized Optional<String> owner(Unit unit) {
        return Optional.ofNullable(owners.get(unit)).map(Owner::node).filter(liveness::isLive);
    }

    /** Whether the node's session has not expired. */
    public synchronized boolean isLive(String node) {
        return liveness.isLive(node);
    }

    /** Whether no unit has an owner record. */
    public synchronized boolean isEmpty() {
        return owners.isEmpty();
    }

    /**
     * Ends a round, after this node has read its heartbeat back, and returns the records to write.
     *
     * @param units all units that ought to exist
     * @param running the units that have not yet stopped on this node
     */
    public synchronized List<Entry> round(List<Unit> units, Set<Unit> running) {
        List<Entry> entries = new ArrayList<>();
        taken.keySet().retainAll(running);
        owners.forEach((unit, owner) -> {
            if (owner.node().equals(self) && !owner.next().equals(self) && !running.contains(unit)) {
                entries.add(assign(unit, owner.next(), owner.next()));
            }
        });
        if (liveness.nextRound() > LISTENING_ROUNDS) {
            List<String> nodes = List.copyOf(liveness.active());
            if (nodes.indexOf(self) == 0) {
                place(units.stream().filter(Unit::hasTask).toList(), nodes, entries);
                place(units.stream().filter(unit -> !unit.hasTask()).toList(), nodes, entries);
                removeObsolete(new HashSet<>(units), entries);
            }
            previousLacks =
                    nodes.stream().collect(Collectors.toMap(node -> node, node -> lacks.getOrDefault(node, Set.of())));
        }
        return entries;
    }

    private void heard(String node, JsonNode heartbeat) {
        liveness.heard(node);
        outlooks.remove(node);
        lacks.put(node, names(heartbeat.path(LACKS)));
        if (heartbeat.has(SETTINGS)) {
            settings.put(node, heartbeat.path(SETTINGS).asInt());
        }
        if (heartbeat.has("newest")) {
            outlooks.put(
                    node,
                    new GenerationGate.Outlook(heartbeat.path("newest").asLong(), names(heartbeat.path("ending"))));
        }
    }

    private static Set<String> names(JsonNode list) {
        Set<String> names = new HashSet<>();
        list.forEach(name -> names.add(name.asText()));
        return names;
    }

    private void setOwner(Unit unit, String node, String next, long offset) {
        Owner old = owners.get(unit);
        if (old != null && old.node().equals(self) && !node.equals(self)) {
            taken.put(unit, offset);
        }
        owners.put(
                unit,
                new Owner(node, next, offset, old != null && old.node().equals(node) ? old.firstEpoch() : offset));
    }

    private void place(List<Unit> units, List<String> nodes, List<Entry> entries) {
        Spread spread = new Spread(nodes, this::canRun);
        for (Unit unit : units) {
            Owner owner = owners.get(unit);
            if (owner == null || !liveness.isLive(owner.node())) {
                spread.orphan(unit);
            } else if (spread.hasBetterThan(owner.next(), unit)) {
                spread.misplaced(unit, owner.node());
            } else {
                spread.owned(unit, owner.node(), owner.next());
            }
        }
        spread.moves(this::isNewTo).forEach(move -> entries.add(assign(move.unit(), move.from(), move.to())));
    }

    /** Whether the node has just joined, or has just become able to run the connector. */
    private boolean isNewTo(String node, String connector) {
        Set<String> before = previousLacks.get(node);
        return before == null || before.contains(connector);
    }

    private void removeObsolete(Set<Unit> units, List<Entry> entries) {
        liveness.expired().forEach(node -> entries.add(Entry.tombstone(NODE + node)));
        owners.keySet().stream()
                .filter(unit -> !units.contains(unit))
                .forEach(unit -> entries.add(Entry.tombstone(OWNER + unit.key())));
        restarts.keySet().stream()
                .filter(unit -> !units.contains(unit))
                .forEach(unit -> entries.add(Entry.tombstone(RESTART + unit.key())));
    }

    private static Entry assign(Unit unit, String node, String next) {
        return new Entry(
                OWNER + unit.key(), ConnectJson.object().put("node", node).put("next", next));
    }
}

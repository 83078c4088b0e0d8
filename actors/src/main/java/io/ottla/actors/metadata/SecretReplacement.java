package io.ottla.actors.metadata;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The steps by which the {@link NodeSecret} is replaced while the cluster runs. A step ends when every registered node has
 * confirmed it, so no node ever meets a signature that it cannot check. The state is stored beside the secret.
 */
public final class SecretReplacement {
    /** The entry of a change that begins a replacement. A client gives any value, and its node puts the new secret there. */
    public static final String REPLACE = "replace";

    /** The entry of a description with the {@link Phase}. */
    public static final String PHASE = "phase";

    /** The entry of a description with the number of finished replacements. */
    public static final String FINISHED = "finished";

    /** The entry of a description with the ids of the awaited nodes. */
    public static final String AWAITED = "awaited.nodes";

    private static final String STEP = "step";
    private static final String CONFIRMED = "confirmed.";
    private static final int PHASES = Phase.values().length;

    private final MetadataImage image;
    private final Map<String, String> stored;

    /** Where a replacement stands. The order is stored. */
    public enum Phase {
        /** No replacement is in progress. */
        IDLE,
        /** Nodes accept the coming secret, and still sign with the old one. */
        ANNOUNCED,
        /** Nodes sign with the new secret, also what they have stored, and still accept the old one. */
        SWITCHED;

        /** The name in a description. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private SecretReplacement(MetadataImage image) {
        this.image = image;
        this.stored = image.config(NodeSecret.PLACE);
    }

    /** The state in an image. */
    public static SecretReplacement of(MetadataImage image) {
        return new SecretReplacement(image);
    }

    /** The number of the current step. It grows over all replacements, so a late confirmation never fits a later one. */
    public long step() {
        return Long.parseLong(stored.getOrDefault(STEP, "0"));
    }

    /** The phase of the current step. */
    public Phase phase() {
        return List.of(Phase.values()).get((int) (step() % PHASES));
    }

    /** The registered nodes that have not confirmed the current step, in order; none while no replacement is in progress. */
    public List<Integer> awaited() {
        return phase() == Phase.IDLE
                ? List.of()
                : image.nodes().keySet().stream()
                        .filter(node -> !Long.toString(step()).equals(stored.get(CONFIRMED + node)))
                        .sorted()
                        .toList();
    }

    /** What an operator may see. It holds no secret. */
    public Map<String, String> description() {
        return Map.of(
                PHASE, phase().label(),
                FINISHED, Long.toString(step() / PHASES),
                AWAITED,
                        String.join(",", awaited().stream().map(String::valueOf).toList()));
    }

    /** The change by which a node confirms the current step. */
    public Map<String, Optional<String>> confirmation(int node) {
        return Map.of(CONFIRMED + node, Optional.of(Long.toString(step())));
    }

    /** The events that begin a replacement by this secret; none if one is in progress, so that the request may be repeated. */
    public List<MetadataEvent> begin(String secret) {
        return phase() == Phase.IDLE ? List.of(set(NodeSecret.OTHER, secret), set(STEP, step() + 1)) : List.of();
    }

    /** The events for a change of {@link #confirmation}; none if it is late or repeated. */
    public List<MetadataEvent> confirm(Map<String, Optional<String>> change) {
        return awaited().stream()
                .filter(node -> confirmation(node).equals(change))
                .map(node -> set(CONFIRMED + node, step()))
                .toList();
    }

    /** The events of the next step, once every node has confirmed the current one. */
    public List<MetadataEvent> advance() {
        if (phase() == Phase.IDLE || !awaited().isEmpty()) {
            return List.of();
        }
        return phase() == Phase.SWITCHED
                ? end()
                : List.of(
                        set(NodeSecret.NAME, stored.getOrDefault(NodeSecret.OTHER, "")),
                        set(NodeSecret.OTHER, stored.getOrDefault(NodeSecret.NAME, "")),
                        set(
                                NodeSecret.FORMER_LEASES,
                                Base64.getEncoder()
                                        .encodeToString(
                                                NodeSecret.leaseKeys(image).get(0))),
                        set(STEP, step() + 1));
    }

    /** The events that leave only the current secret valid. */
    List<MetadataEvent> end() {
        if (phase() == Phase.IDLE) {
            return List.of();
        }
        List<MetadataEvent> events = new ArrayList<>();
        stored.keySet().stream()
                .filter(name -> name.equals(NodeSecret.OTHER) || name.startsWith(CONFIRMED))
                .sorted()
                .forEach(name -> events.add(new MetadataEvent.ConfigChanged(NodeSecret.PLACE, name, Optional.empty())));
        events.add(set(STEP, (step() / PHASES + 1) * PHASES));
        return events;
    }

    private static MetadataEvent set(String name, Object value) {
        return new MetadataEvent.ConfigChanged(NodeSecret.PLACE, name, Optional.of(value.toString()));
    }
}

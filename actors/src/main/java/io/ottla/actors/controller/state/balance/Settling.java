package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Remembers when each broker last joined, left, restarted or was fenced. A new controller counts its start as such a change
 * (safety rule B6).
 */
final class Settling {
    private final Map<Integer, Long> changedAtMs = new HashMap<>();
    private Map<Integer, BrokerImage> brokers = Map.of();
    private OptionalLong lastChangeMs = OptionalLong.empty();

    /** The brokers that an operator's order has declared settled. */
    private final Set<Integer> excused = new HashSet<>();

    /** Takes note of the brokers of this image. Returns whether one has joined or left. */
    boolean follow(MetadataImage image, long nowMs) {
        Map<Integer, BrokerImage> before = brokers;
        brokers = image.brokers();
        if (before.equals(brokers)) {
            return false;
        }
        lastChangeMs = OptionalLong.of(nowMs);
        changedAtMs.keySet().retainAll(brokers.keySet());
        excused.retainAll(brokers.keySet());
        brokers.forEach((id, broker) -> {
            if (!broker.equals(before.get(id))) {
                changedAtMs.put(id, nowMs);
                excused.remove(id);
            }
        });
        return !before.keySet().equals(brokers.keySet());
    }

    /** Ends the settling time of all brokers, because an operator wants moves now. A later change starts it again. */
    void excuseAll() {
        lastChangeMs = OptionalLong.empty();
        excused.addAll(brokers.keySet());
    }

    /** The time until the whole cluster has settled; 0 once it has. */
    long leftMs(long settleMs, long nowMs) {
        return lastChangeMs.isEmpty() ? 0 : Math.max(0, settleMs - (nowMs - lastChangeMs.getAsLong()));
    }

    boolean hasSettled(int broker, long settleMs, long nowMs) {
        return excused.contains(broker) || unchangedForMs(broker, nowMs) >= settleMs;
    }

    long unchangedForMs(int broker, long nowMs) {
        return nowMs - changedAtMs.getOrDefault(broker, nowMs);
    }
}

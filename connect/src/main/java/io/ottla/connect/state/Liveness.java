package io.ottla.connect.state;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Detects failed nodes without a clock. Time is counted in rounds: heartbeats of this node that it has read back. No
 * round passes while the topic is unavailable, so a broker outage expires nobody.
 */
final class Liveness {
    private final Map<String, Long> lastHeard = new TreeMap<>();
    private final int sessionRounds;
    private long round;

    Liveness(int sessionRounds) {
        this.sessionRounds = sessionRounds;
    }

    long nextRound() {
        return ++round;
    }

    void heard(String node) {
        lastHeard.put(node, round);
    }

    void left(String node) {
        lastHeard.remove(node);
    }

    boolean isLive(String node) {
        Long heard = lastHeard.get(node);
        return heard != null && round - heard <= sessionRounds;
    }

    List<String> live() {
        return lastHeard.keySet().stream().filter(this::isLive).toList();
    }

    /** The live nodes, sorted, without those that are known only from the replay at start-up. */
    List<String> active() {
        return lastHeard.keySet().stream()
                .filter(node -> isLive(node) && lastHeard.getOrDefault(node, 0L) > 0)
                .toList();
    }

    List<String> expired() {
        return lastHeard.keySet().stream().filter(node -> !isLive(node)).toList();
    }
}

package io.ottla.actors.controller.state.balance;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** Judges how evenly a count, of replicas or of leaders, is spread over the brokers. */
final class Spread {
    /** A broker may differ from its share by a tenth before anything moves. */
    private static final double BAND = 0.1;

    private final List<BrokerModel> brokers;
    private final ToIntFunction<BrokerModel> count;
    private final int[] before;
    private final Map<List<BrokerModel>, String> reasons = new HashMap<>();

    /** Remembers the counts as they are now. */
    Spread(List<BrokerModel> brokers, ToIntFunction<BrokerModel> count) {
        this.brokers = List.copyOf(brokers);
        this.count = count;
        before = brokers.stream().mapToInt(count).toArray();
    }

    double mean() {
        return IntStream.of(before).average().orElse(0);
    }

    /**
     * Whether a broker's count at the start was outside the {@link #BAND} around its count after the planned moves. That planned count is
     * the broker's share: the mean, unless racks, pins or disks allow less.
     */
    boolean wasUneven() {
        return IntStream.range(0, before.length).anyMatch(i -> isFar(before[i], count.applyAsInt(brokers.get(i))));
    }

    /** Whether a broker is outside the band around the mean now. */
    boolean isUneven() {
        double mean = mean();
        return brokers.stream().anyMatch(broker -> isFar(count.applyAsInt(broker), mean));
    }

    BrokerModel highest() {
        return Collections.max(brokers, Comparator.comparingInt(count));
    }

    BrokerModel lowest() {
        return Collections.min(brokers, Comparator.comparingInt(count));
    }

    /** Names the two extremes, such as "broker 1 keeps 30 replicas and broker 4 gets 2". */
    String extremes(String things) {
        return "broker " + highest().id + " keeps " + count.applyAsInt(highest()) + " " + things + " and broker "
                + lowest().id + " gets " + count.applyAsInt(lowest());
    }

    /** Why a move goes from one broker to another, by the counts at the beginning. */
    String reason(BrokerModel source, BrokerModel target, String things) {
        return reasons.computeIfAbsent(
                List.of(source, target),
                pair -> "broker " + source.id + " has " + before[brokers.indexOf(source)] + " " + things
                        + " and broker " + target.id + " has " + before[brokers.indexOf(target)]);
    }

    private static boolean isFar(int count, double share) {
        return Math.abs(count - share) > Math.max(1, BAND * share);
    }
}

package io.ottla.actors.controller.state.balance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * What one broker can give away: first of the topic of which it has most more than the target, then the one that evens out their weights best. Each choice goes on
 * where the last one ended, so a long plan does not look at the same unsuitable replicas for every move.
 */
final class Offers {
    private final BrokerModel broker;
    private final List<ReplicaModel> replicas;
    private final TopicShares shares;

    /** The replicas of each topic that has been looked at, the smallest first. */
    private final Deque<Deque<ReplicaModel>> topics = new ArrayDeque<>();

    /** The replicas from here on have not been looked at. */
    private int next;

    /** Offers these replicas of the broker; those of one topic stand together. */
    Offers(BrokerModel broker, List<ReplicaModel> replicas, TopicShares shares) {
        this.broker = broker;
        this.replicas = replicas;
        this.shares = shares;
    }

    /** Takes the best replica that suits the target; empty if none does. */
    Optional<ReplicaModel> take(BrokerModel target, Predicate<ReplicaModel> suits) {
        // Replicas of this weight would close the gap in weight together with the gap in their number.
        long ideal = Math.max(0, broker.weight - target.weight) / Math.max(1, broker.replicas - target.replicas);
        Offer best = null;
        int known = topics.size();
        for (int choices = shares.choices(); choices > 0 && (next < replicas.size() || known-- > 0); ) {
            Deque<ReplicaModel> topic = next < replicas.size() ? nextTopic() : topics.remove();
            if (!topic.isEmpty()) {
                topics.add(topic);
            }
            Offer offer = offer(topic, target, ideal, suits);
            if (offer != null) {
                choices--;
                best = best == null || offer.beats(best) ? offer : best;
            }
        }
        if (best == null) {
            return Optional.empty();
        }
        ReplicaModel taken =
                best.largest() ? best.topic().removeLast() : best.topic().removeFirst();
        shares.moved(taken.partition, broker, target);
        return Optional.of(taken);
    }

    /** The replica at one end of a topic's queue, and how far its weight is from the ideal. */
    private record Offer(Deque<ReplicaModel> topic, boolean largest, int lead, long miss) {
        boolean beats(Offer other) {
            return lead > other.lead || (lead == other.lead && miss < other.miss);
        }
    }

    private @Nullable Offer offer(
            Deque<ReplicaModel> topic, BrokerModel target, long ideal, Predicate<ReplicaModel> suits) {
        if (!turnTo(topic, suits)) {
            return null;
        }
        long firstMiss = Math.abs(topic.getFirst().partition.weight() - ideal);
        long lastMiss = Math.abs(topic.getLast().partition.weight() - ideal);
        boolean largest = lastMiss < firstMiss && suits.test(topic.getLast());
        return new Offer(
                topic,
                largest,
                shares.lead(topic.getFirst().partition, broker, target),
                largest ? lastMiss : firstMiss);
    }

    private Deque<ReplicaModel> nextTopic() {
        int first = next;
        Uuid topic = replicas.get(first).partition.topic.id();
        while (next < replicas.size() && replicas.get(next).partition.topic.id().equals(topic)) {
            next++;
        }
        List<ReplicaModel> ofTopic = new ArrayList<>(replicas.subList(first, next));
        ofTopic.sort((one, other) -> Long.compare(one.partition.weight(), other.partition.weight()));
        return new ArrayDeque<>(ofTopic);
    }

    /** Sends unsuitable replicas to the back; returns whether a suitable one stands first then. */
    private static boolean turnTo(Deque<ReplicaModel> topic, Predicate<ReplicaModel> suits) {
        for (int left = topic.size(); left > 0; left--) {
            if (suits.test(topic.element())) {
                return true;
            }
            topic.add(topic.remove());
        }
        return false;
    }
}

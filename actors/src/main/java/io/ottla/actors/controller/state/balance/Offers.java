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
 * Chooses the replicas that one broker gives away. It prefers the topic in which the broker most exceeds the target broker, and then the
 * replica that best evens out the two brokers' weights. Each search resumes where the last one ended, so a long plan does not examine the
 * same unsuitable replicas for every move.
 */
final class Offers {
    private final BrokerModel broker;
    private final List<ReplicaModel> replicas;
    private final TopicShares shares;

    /** The replicas of each topic that has been looked at, the smallest first. */
    private final Deque<Deque<ReplicaModel>> topics = new ArrayDeque<>();

    /** The index of the first entry of {@link #replicas} that is not yet in {@link #topics}. */
    private int next;

    /** Offers these replicas of the broker. The replicas of one topic must be adjacent in the list. */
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

    /**
     * A candidate: the replica at one end of a topic's queue.
     *
     * @param lead how many more of this topic the broker has than the target
     * @param miss how far the replica's weight is from the ideal
     */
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

    /** Rotates the queue until a suitable replica is first. Returns false if there is none. */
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

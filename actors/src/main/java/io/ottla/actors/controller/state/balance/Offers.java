package io.ottla.actors.controller.state.balance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;

/**
 * What one broker can give away: first of the topic of which it has most more than the target, then the fewest bytes. Each choice goes on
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
        Deque<ReplicaModel> best = null;
        int bestLead = Integer.MIN_VALUE;
        int known = topics.size();
        for (int choices = shares.choices(); choices > 0 && (next < replicas.size() || known-- > 0); ) {
            Deque<ReplicaModel> topic = next < replicas.size() ? nextTopic() : topics.remove();
            if (!topic.isEmpty()) {
                topics.add(topic);
            }
            if (turnTo(topic, suits)) {
                choices--;
                PartitionModel partition = topic.element().partition;
                int lead = shares.lead(partition, broker, target);
                if (best == null || lead > bestLead || (lead == bestLead && partition.bytes < bytes(best))) {
                    best = topic;
                    bestLead = lead;
                }
            }
        }
        Optional<ReplicaModel> taken = Optional.ofNullable(best).map(Deque::remove);
        taken.ifPresent(replica -> shares.moved(replica.partition, broker, target));
        return taken;
    }

    private static long bytes(Deque<ReplicaModel> topic) {
        return topic.element().partition.bytes;
    }

    private Deque<ReplicaModel> nextTopic() {
        int first = next;
        Uuid topic = replicas.get(first).partition.topic.id();
        while (next < replicas.size() && replicas.get(next).partition.topic.id().equals(topic)) {
            next++;
        }
        List<ReplicaModel> ofTopic = new ArrayList<>(replicas.subList(first, next));
        ofTopic.sort((one, other) -> Long.compare(one.partition.bytes, other.partition.bytes));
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

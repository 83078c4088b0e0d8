package io.ottla.streams.runtime.thread;

import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.TopicLookup;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.streams.errors.MissingSourceTopicException;

/** Finds input topics that were deleted while a thread reads them. A commit that names one would wait until it times out. */
record DeletedInputs(Instance app, Consumer<?, ?> consumer) {
    private static final Duration LOOKUP = Duration.ofSeconds(1);

    /** The topics that the consumer's metadata lacks. It asks a broker only about those. */
    Set<String> unknownToConsumer(Collection<TopicPartition> inputs) {
        return inputs.stream()
                .map(TopicPartition::topic)
                .distinct()
                .filter(this::unknown)
                .collect(Collectors.toSet());
    }

    private boolean unknown(String topic) {
        try {
            return consumer.partitionsFor(topic, LOOKUP).isEmpty();
        } catch (TimeoutException e) {
            return false;
        }
    }

    /** The topics that a broker does not know at this moment. None if no broker answers. */
    Set<String> unknownToBroker(Set<String> topics) {
        Set<String> unknown = new HashSet<>(topics);
        try {
            var options = new DescribeTopicsOptions().timeoutMs((int) LOOKUP.toMillis());
            unknown.removeAll(app.brokers().describe(topics, options).keySet());
            return unknown;
        } catch (RetriableException e) {
            return Set.of();
        }
    }

    /** The topics that stay unknown for longer than a broker's metadata lags. Blocks if there are any. */
    Set<String> confirmed(Set<String> topics) {
        return TopicLookup.untilFound(app.time(), () -> unknownToBroker(topics), Set::isEmpty);
    }

    /** Throws if a topic that the topology names is gone. The group's leader might not notice for minutes. */
    void requireNamedTopics(Collection<TopicPartition> inputs) {
        Set<String> suspects = unknownToConsumer(inputs).stream()
                .filter(topic -> !app.plan().repartitionTopics().containsKey(topic)
                        && app.plan().subtopologies().stream()
                                .anyMatch(part -> part.sourceTopics().contains(topic)))
                .collect(Collectors.toSet());
        Set<String> gone = confirmed(suspects);
        if (!gone.isEmpty()) {
            throw new MissingSourceTopicException(
                    "The source topics " + new TreeSet<>(gone) + " were deleted; create them again");
        }
    }
}

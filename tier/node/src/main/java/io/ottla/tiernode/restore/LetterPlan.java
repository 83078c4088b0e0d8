package io.ottla.tiernode.restore;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.admin.group.SavedLetters;
import io.ottla.admin.topic.DeadLetterTopic;
import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.LetterTopic;
import io.ottla.tier.saved.StatePart;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.TierContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/**
 * Plans that the dead letters which a queue had redriven or dismissed are handled again. Pure.
 *
 * @param restored the partitions under the ids that their topics had
 */
record LetterPlan(MetadataImage image, Map<TopicIdPartition, Survey.Range> restored) {
    /** Marks letters as handled. The group must have its start offset in {@code jobs}. */
    record Mark(String group, TopicPartition jobs, TopicPartition letters, List<HandledLetters.Range> ranges)
            implements Action {
        @Override
        public void apply(Execution on) throws IOException {
            try {
                SavedLetters.mark(
                        on.context().node().clients().workingFor(on.job().caller),
                        TierContext.CLIENT_ID,
                        on.admin(),
                        group,
                        jobs,
                        letters,
                        ranges);
            } catch (KafkaException failure) {
                throw new KafkaException(
                        "it has its offsets, but its handled dead letters are open again: "
                                + TierContext.reason(failure),
                        failure);
            }
        }
    }

    /** {@code handled} is the saved metadata of the queue's start offset in {@code jobs}. */
    List<Action> marks(StatePart.Group queue, TopicPartition jobs, String handled) {
        List<Action> marks = new ArrayList<>();
        for (HandledLetters.Book book : SavedLetters.parse(handled).books()) {
            HandledLetters.Source source = book.source();
            for (String topic : List.of(
                    new LetterTopic(queue.name(), jobs.topic()).name(),
                    queue.settings().getOrDefault(DeadLetterTopic.SETTING, ""))) {
                var letters = new TopicPartition(topic, source.partition());
                long end = endOf(new TopicIdPartition(source.topicId(), letters));
                List<HandledLetters.Range> ranges = book.ranges().stream()
                        .filter(range -> range.first() < end)
                        .map(range -> new HandledLetters.Range(range.first(), Math.min(range.last(), end - 1)))
                        .toList();
                if (!ranges.isEmpty()) {
                    marks.add(new Mark(queue.name(), jobs, letters, ranges));
                }
            }
        }
        return marks;
    }

    /** Below this offset, the cluster's partition of that name has the saved letters. Later offsets may go to new ones. */
    private long endOf(TopicIdPartition letters) {
        Survey.Range log = restored.get(letters);
        if (log != null) {
            return log.next();
        }
        return image.topics().name(letters.topicId()).equals(Optional.of(letters.topic())) ? Long.MAX_VALUE : 0;
    }
}

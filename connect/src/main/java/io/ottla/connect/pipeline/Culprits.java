package io.ottla.connect.pipeline;

import io.ottla.connect.state.Culprit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.source.SourceRecord;

/** Names the records on which tasks fail. */
public final class Culprits {
    private static final int MAX_NAMED_PARTITIONS = 3;

    private Culprits() {}

    /** A consumed record. */
    public static Culprit of(ConsumerRecord<?, ?> record) {
        TopicPartition partition = new TopicPartition(record.topic(), record.partition());
        return of(Map.of(partition, new Culprit.Span(partition, record.offset(), record.offset())));
    }

    /** Consumed records. */
    public static Culprit of(Map<TopicPartition, Culprit.Span> spans) {
        String named = spans.entrySet().stream()
                .limit(MAX_NAMED_PARTITIONS)
                .map(one -> text(one.getKey(), one.getValue()))
                .collect(Collectors.joining(" and "));
        int more = spans.size() - MAX_NAMED_PARTITIONS;
        return new Culprit(more > 0 ? named + " and " + more + " more partitions" : named, List.copyOf(spans.values()));
    }

    /** A polled record. It is also recognized by its key, because a repeated snapshot gives it another offset. */
    public static Culprit of(SourceRecord record) {
        String place = "topic " + record.topic() + ", source partition " + record.sourcePartition();
        String text = place + ", source offset " + record.sourceOffset();
        List<Culprit.Span> spans = new ArrayList<>(List.of(new Culprit.Span(text, 0, 0)));
        if (record.key() != null) {
            int key = Arrays.deepHashCode(new Object[] {record.key()});
            spans.add(new Culprit.Span(place, key, key));
        }
        return new Culprit(text, spans);
    }

    private static String text(TopicPartition partition, Culprit.Span span) {
        return "topic " + partition.topic() + ", partition " + partition.partition()
                + (span.first() == span.last() ? ", offset " : ", offsets " + span.first() + " to ")
                + span.last();
    }
}

package io.ottla.multinode.workload.readers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** All committed records that one topic has had, as Kafka's consumer read them, and how far it was trimmed. */
final class TopicLife {
    final String id;
    final Map<Integer, Long> trimmed = new HashMap<>();
    private final Map<Integer, NavigableMap<Long, String>> records = new HashMap<>();

    TopicLife(String id) {
        this.id = id;
    }

    NavigableMap<Long, String> partition(int number) {
        return records.computeIfAbsent(number, first -> new TreeMap<>());
    }

    /**
     * Checks that a reader has each committed record once and in order, or was told of the gap, and of no other.
     *
     * @param lives the topics of one name, oldest first
     * @return how many records of the last one the reader has not got to
     */
    static long check(List<TopicLife> lives, List<JsonNode> elements) {
        TopicLife life = lives.get(0);
        Map<Integer, Long> next = new HashMap<>();
        for (JsonNode element : elements) {
            String position = element.path("position").asText();
            if (isOfNewTopic(element)) {
                life = lives.subList(lives.indexOf(life) + 1, lives.size()).stream()
                        .filter(later -> position.startsWith(later.id))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("no later topic has the id in " + element));
                next.clear();
            }
            assertThat(position).as("the topic of %s", element).startsWith(life.id);
            if (element.has("gap")) {
                life.checkGap(element, next);
            } else if (element.has("offset")) {
                life.checkRecord(element, next);
            }
        }
        TopicLife last = lives.get(lives.size() - 1);
        Map<Integer, Long> reached = last.equals(life) ? next : Map.of();
        return last.records.entrySet().stream()
                .mapToLong(one -> one.getValue()
                        .tailMap(reached.getOrDefault(one.getKey(), 0L))
                        .size())
                .sum();
    }

    private static boolean isOfNewTopic(JsonNode element) {
        return element.at("/gap/cause").asText().equals("TOPIC_RECREATED");
    }

    private void checkRecord(JsonNode record, Map<Integer, Long> next) {
        int number = record.path("partition_id").asInt();
        long offset = record.path("offset").asLong();
        assertThat(Map.entry(offset, record.at("/value/data").asText()))
                .as("the next record of partition %d", number)
                .isEqualTo(partition(number).ceilingEntry(next.getOrDefault(number, 0L)));
        next.put(number, offset + 1);
    }

    private void checkGap(JsonNode notice, Map<Integer, Long> next) {
        for (JsonNode move : notice.at("/gap/partitions")) {
            int number = move.path("partition_id").asInt();
            long to = move.path("next_offset").asLong();
            assertThat(to).as("the end of %s", notice).isLessThanOrEqualTo(trimmed.getOrDefault(number, 0L));
            if (!isOfNewTopic(notice)) {
                long from = move.path("offset").asLong();
                assertThat(from)
                        .as("the start of %s", notice)
                        .isGreaterThanOrEqualTo(next.getOrDefault(number, 0L))
                        .isLessThan(to);
                assertThat(partition(number).subMap(next.getOrDefault(number, 0L), from))
                        .as("the records before %s", notice)
                        .isEmpty();
            }
            next.put(number, to);
        }
    }
}

package io.ottla.mirror.link.groups;

import static io.ottla.clients.KafkaResults.result;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.ottla.clients.ClusterClients;
import io.ottla.clients.CompactedTopic;
import io.ottla.clients.KafkaResults;
import io.ottla.clients.TopicState;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.web.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The source's offsets as one link last copied them. They tell a group that was rewound at the source from one that reads ahead
 * on the mirror. A compacted topic keeps them for the next keeper. Blocks.
 */
public final class CopiedOffsets {
    public static final String TOPIC = "_ottla_link_offsets";
    public static final int REPLICAS = 3;
    private static final String CLIENT_ID = "ottla-link-memory";
    private static final int RECORD_BYTES = 1 << 20;
    /** Only sealed segments are compacted, and a new keeper reads the whole topic. */
    private static final String SEGMENT_BYTES = String.valueOf(8 << 20);

    private final String link;
    private final Map<Key, Map<Integer, Long>> offsets = new HashMap<>();
    private final Set<Key> unsaved = new HashSet<>();
    private boolean loaded;
    private boolean topicExists;

    private record Key(String link, String group, String topic) {
        byte[] bytes() {
            return Json.object()
                    .arrayNode()
                    .add(link)
                    .add(group)
                    .add(topic)
                    .toString()
                    .getBytes(UTF_8);
        }
    }

    public CopiedOffsets(String link) {
        this.link = link;
    }

    /** The group's offsets in these partitions, as far as they are known. */
    Map<TopicPartition, Long> of(String group, Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> known = new HashMap<>();
        for (TopicPartition partition : partitions) {
            Optional.ofNullable(offsets.get(new Key(link, group, partition.topic())))
                    .map(topic -> topic.get(partition.partition()))
                    .ifPresent(offset -> known.put(partition, offset));
        }
        return known;
    }

    void put(String group, TopicPartition partition, long offset) {
        Key key = new Key(link, group, partition.topic());
        Long before = offsets.computeIfAbsent(key, absent -> new TreeMap<>()).put(partition.partition(), offset);
        if (before == null || before != offset) {
            unsaved.add(key);
        }
    }

    boolean isLoaded() {
        return loaded;
    }

    void retain(Set<String> groups, Set<String> topics) {
        for (Key key : List.copyOf(offsets.keySet())) {
            if (!groups.contains(key.group()) || !topics.contains(key.topic())) {
                offsets.remove(key);
                unsaved.add(key);
            }
        }
    }

    /** Reads what earlier keepers have saved, once. The next save deletes the records of links that no longer exist. */
    public void load(ClusterClients clients, LinkAdmin target, Duration timeout) {
        if (loaded) {
            return;
        }
        if (target.topicNames().contains(TOPIC)) {
            Map<Key, JsonNode> saved = new HashMap<>();
            var consumer = clients.consumer(CLIENT_ID, TopicState.consumerSettings(50, timeout));
            try (TopicState state = new TopicState(
                    consumer, List.of(new TopicPartition(TOPIC, 0)), timeout, record -> apply(record, saved))) {
                state.readToEnd(target.admin());
            }
            Set<String> links = target.links().keySet();
            saved.forEach((key, value) -> {
                if (key.link().equals(link)) {
                    Map<Integer, Long> known = offsets.computeIfAbsent(key, absent -> new TreeMap<>());
                    value.forEach(pair ->
                            known.putIfAbsent(pair.path(0).asInt(), pair.path(1).asLong()));
                } else if (!links.contains(key.link())) {
                    unsaved.add(key);
                }
            });
        }
        loaded = true;
    }

    private static void apply(ConsumerRecord<byte[], byte[]> record, Map<Key, JsonNode> saved) {
        Optional.ofNullable(record.key())
                .flatMap(Json::parse)
                .map(key -> new Key(
                        key.path(0).asText(), key.path(1).asText(), key.path(2).asText()))
                .ifPresent(key -> Optional.ofNullable(record.value())
                        .flatMap(Json::parse)
                        .ifPresentOrElse(value -> saved.put(key, value), () -> saved.remove(key)));
    }

    /** Writes what has changed. */
    public void save(Supplier<Producer<byte[], byte[]>> producer, LinkAdmin target) {
        if (unsaved.isEmpty() || !loaded) {
            return;
        }
        if (!topicExists) {
            new CompactedTopic(TOPIC, REPLICAS, RECORD_BYTES).ensure(target.admin());
            var segments = new AlterConfigOp(new ConfigEntry("segment.bytes", SEGMENT_BYTES), AlterConfigOp.OpType.SET);
            var _ = target.alter("", Map.of(TOPIC, List.of(segments)), false).all();
        }
        topicExists = false;
        Producer<byte[], byte[]> writer = producer.get();
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (Key key : unsaved) {
            sent.add(writer.send(new ProducerRecord<>(TOPIC, 0, key.bytes(), value(key))));
            // Without the topic's metadata, each send would wait for it.
            if (sent.size() == 1) {
                result(sent.get(0));
            }
        }
        sent.forEach(KafkaResults::result);
        unsaved.clear();
        topicExists = true;
    }

    private byte @Nullable [] value(Key key) {
        Map<Integer, Long> known = offsets.get(key);
        if (known == null) {
            return null;
        }
        ArrayNode pairs = Json.object().arrayNode();
        known.forEach((partition, offset) -> pairs.addArray().add(partition).add(offset));
        return pairs.toString().getBytes(UTF_8);
    }
}

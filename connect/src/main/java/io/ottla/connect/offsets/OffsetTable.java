package io.ottla.connect.offsets;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.clients.TopicState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The content and the format of an offsets topic. Keys that differ only in field order name the same partition, so a
 * write covers every stored spelling. Thread-safe.
 */
final class OffsetTable implements TopicState.Builder {
    private static final Logger log = LoggerFactory.getLogger(OffsetTable.class);
    private final JsonConverter json = new JsonConverter();
    private final Map<List<?>, Map<String, byte[]>> spellings = new HashMap<>();

    OffsetTable() {
        json.configure(Map.of("schemas.enable", false), false);
    }

    @Override
    public synchronized void clear() {
        spellings.clear();
    }

    @Override
    public synchronized void apply(ConsumerRecord<byte[], byte[]> record) {
        try {
            if (!(parse(record.key()) instanceof List<?> key) || key.size() != 2) {
                throw new DataException("the key is not [connector, partition]");
            }
            requireFlat(key.get(1));
            requireFlat(parse(record.value()));
            Map<String, byte[]> known = spellings.computeIfAbsent(key, _ -> new LinkedHashMap<>());
            String spelling = new String(record.key(), UTF_8);
            known.remove(spelling);
            if (record.value() != null) {
                known.put(spelling, record.value());
            } else if (known.isEmpty()) {
                spellings.remove(key);
            }
        } catch (DataException e) {
            log.warn(
                    "{}-{}: skipping offset {}: {}",
                    record.topic(),
                    record.partition(),
                    record.offset(),
                    e.getMessage());
        }
    }

    synchronized @Nullable Map<String, Object> offset(String connector, @Nullable Map<String, ?> partition) {
        byte[] key = key(connector, partition);
        Map<String, byte[]> known = spellings.get(parse(key));
        return known == null
                ? null
                : asMap(parse(known.getOrDefault(
                        new String(key, UTF_8), known.values().iterator().next())));
    }

    synchronized List<Map<String, Object>> partitions(String connector) {
        return spellings.keySet().stream()
                .filter(key -> connector.equals(key.get(0)))
                .map(key -> asMap(key.get(1)))
                .toList();
    }

    synchronized List<ProducerRecord<byte[], byte[]>> records(
            String topic, String connector, Map<Map<String, ?>, Map<String, ?>> offsets) {
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        offsets.forEach((partition, offset) -> {
            requireFlat(offset);
            byte[] key = key(connector, partition);
            Set<String> keys =
                    new HashSet<>(spellings.getOrDefault(parse(key), Map.of()).keySet());
            keys.add(new String(key, UTF_8));
            keys.forEach(spelling -> records.add(
                    new ProducerRecord<>(topic, spelling.getBytes(UTF_8), json.fromConnectData(topic, null, offset))));
        });
        return records;
    }

    static void requireFlat(@Nullable Object data) {
        if (data != null
                && !(data instanceof Map<?, ?> map
                        && map.values().stream()
                                .noneMatch(value -> value instanceof Map || value instanceof Collection))) {
            throw new DataException(
                    "a source partition or offset must be an object of strings, numbers, booleans and nulls");
        }
    }

    private byte[] key(String connector, @Nullable Map<String, ?> partition) {
        requireFlat(partition);
        return json.fromConnectData("", null, Arrays.<Object>asList(connector, partition));
    }

    private Object parse(byte[] bytes) {
        return json.toConnectData("", bytes).value();
    }

    @SuppressWarnings("unchecked") // apply() has checked that it is a JSON object.
    private static Map<String, Object> asMap(Object parsed) {
        return (Map<String, Object>) parsed;
    }
}

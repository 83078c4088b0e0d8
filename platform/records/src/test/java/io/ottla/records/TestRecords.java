package io.ottla.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.schemas.SchemaType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/** Records and a registry for tests. Schema 1 is an Avro record with one long, and belongs to the topic "orders". */
public final class TestRecords implements SchemaCatalog {
    private final List<Integer> asked = new ArrayList<>();
    private boolean down;

    public static ConsumerRecord<byte[], byte[]> record(String topic, byte[] key, byte[] value) {
        return new ConsumerRecord<>(
                topic,
                0,
                7,
                1_766_744_130_123L,
                TimestampType.CREATE_TIME,
                -1,
                -1,
                key,
                value,
                new RecordHeaders(),
                Optional.empty());
    }

    /** Hex after "0x", else text. */
    public static byte[] bytes(String text) {
        return text.startsWith("0x") ? HexFormat.of().parseHex(text.substring(2)) : text.getBytes(UTF_8);
    }

    public RecordDecoder decoder() {
        return new RecordDecoder(Format.AUTO, Format.AUTO, this, 1);
    }

    public void goDown() {
        down = true;
    }

    List<Integer> asked() {
        return asked;
    }

    @Override
    public Entry byId(String subject, int id) {
        asked.add(id);
        if (down) {
            throw new Unavailable("the registry does not answer", new IOException());
        }
        String order = "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[{\"name\":\"id\",\"type\":\"long\"}]}";
        return id == 1
                ? new Entry(
                        1,
                        SchemaType.AVRO,
                        order,
                        List.of(),
                        null,
                        false,
                        new TreeMap<>(Map.of("orders-key", 1, "orders-value", 3)))
                : EMPTY.byId(subject, id);
    }

    @Override
    public Entry byGuid(String subject, UUID guid) {
        return byId(subject, (int) guid.getLeastSignificantBits());
    }

    @Override
    public Entry latest(String subject) {
        return byId(subject, 1);
    }
}

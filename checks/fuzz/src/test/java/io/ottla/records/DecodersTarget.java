package io.ottla.records;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.fuzz.GrowthTarget;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.JsonData;
import io.ottla.records.codec.PlainCodec;
import io.ottla.schemas.Framing;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.UnfitData;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A schema, a zero byte and a record's value. It is read in both forms, and written back in the standard form.
 *
 * <p>Findings: an exception other than {@link UnfitData} or {@link InvalidSchema}; a text that is longer than the limit allows.
 */
public record DecodersTarget(SchemaType type) implements GrowthTarget {
    private static final DecodeLimit LIMIT = new DecodeLimit(1 << 20);
    private static final int ID_BYTES = 5;

    @Override
    public List<byte[]> seeds() {
        return FuzzedSchemas.seeds(type).stream()
                .map(seed -> {
                    byte[] framed = new KnownSchema(FuzzedSchemas.of(type, seed.schema())
                                    .orElseThrow()
                                    .entry())
                            .write(JsonData.require(seed.value()), null);
                    return Framing.join(
                            (seed.schema() + "\0").getBytes(UTF_8),
                            Arrays.copyOfRange(framed, ID_BYTES, framed.length));
                })
                .toList();
    }

    /** The check by a JSON Schema leaves garbage at each of its steps, so only the heap bounds it. */
    @Override
    public long maxAllocatedBytes() {
        return type == SchemaType.JSON ? Long.MAX_VALUE : GrowthTarget.super.maxAllocatedBytes();
    }

    @Override
    public boolean accepts(byte[] input) {
        int end = new String(input, ISO_8859_1).indexOf(0);
        String schema = new String(input, 0, Math.max(end, 0), UTF_8);
        byte[] value = Arrays.copyOfRange(input, end + 1, input.length);
        Optional<FuzzedSchemas> registry = FuzzedSchemas.of(type, schema);
        if (registry.isEmpty()) {
            return false;
        }
        boolean shown = shows(registry.get(), value);
        try {
            PlainCodec codec = PlainCodec.of(type, schema, List.of(), false);
            byte[] json = codec.decode(ByteBuffer.wrap(value), LIMIT);
            assertThat(new String(json, UTF_8).length()).isLessThanOrEqualTo(maxChars(value));
            LIMIT.requireTreeFits(json);
            Optional<JsonNode> data = JsonData.parse(json);
            data.ifPresent(read -> codec.encode(read, false));
            return shown && data.isPresent();
        } catch (UnfitData | InvalidSchema refused) {
            return false;
        }
    }

    private static boolean shows(FuzzedSchemas registry, byte[] value) {
        Payload shown = new RecordDecoder(Format.HEX, Format.SCHEMA, registry, 1, LIMIT)
                .show(new ConsumerRecord<>("t", 0, 0, null, Framing.withId(1, value)))
                .value();
        assertThat(shown.text().length()).isLessThanOrEqualTo(maxChars(value));
        shown.json();
        return shown.problem() == null;
    }

    private static int maxChars(byte[] value) {
        return (int) LIMIT.bytes() / 2 + value.length + ID_BYTES;
    }
}

package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.schemas.avro.AvroCheck;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.avro.Schema;
import org.apache.kafka.common.utils.Utils;

/** Avro. A schema that is just {@code bytes} has no length before them, as Confluent's serializer writes it. */
record PlainAvro(Schema schema, AvroCheck check) implements PlainCodec {
    private static final int SAMPLE_DEPTH = 8;

    PlainAvro(Schema schema) {
        this(schema, new AvroCheck(schema));
    }

    @Override
    public Data read(ByteBuffer bytes, DecodeLimit limit) {
        byte[] all = Utils.toArray(bytes);
        return schema.getType() == Schema.Type.BYTES
                ? new Data(AvroMeanings.ofBytes(schema, all), null)
                : AvroReader.data(schema, all, limit);
    }

    @Override
    public byte[] write(Data data) {
        return check.requireMeanings(
                schema.getType() == Schema.Type.BYTES
                        ? AvroMeanings.toBytes(schema, data.json(), "")
                        : AvroWriter.write(schema, data.json()));
    }

    @Override
    public byte[] rewrite(Data data, PlainCodec former) {
        return former instanceof PlainAvro avro && schema.getType() != Schema.Type.BYTES
                ? check.requireMeanings(AvroWriter.rewrite(schema, data.json(), avro.schema()))
                : write(data);
    }

    @Override
    public byte[] decode(ByteBuffer bytes, DecodeLimit limit) {
        return AvroPrinter.print(schema, Utils.toArray(bytes), limit);
    }

    @Override
    public byte[] encode(JsonNode data, boolean strict) {
        byte[] bytes = AvroWriter.encode(schema, data, strict);
        return strict ? check.requireMeanings(bytes) : bytes;
    }

    @Override
    public Optional<String> misfit(ByteBuffer bytes, DecodeLimit limit, boolean formats) {
        return check.misfit(Utils.toArray(bytes), limit.brief());
    }

    @Override
    public Optional<String> recordName() {
        return schema.getType() == Schema.Type.RECORD ? Optional.of(schema.getFullName()) : Optional.empty();
    }

    @Override
    public JsonNode sample() {
        return sample(schema, new HashSet<>(), new SampleSize());
    }

    /** {@code open} has the records around this place, so that a record that contains itself ends. */
    private static JsonNode sample(Schema type, Set<String> open, SampleSize size) {
        return switch (type.getType()) {
            case RECORD -> sampleRecord(type, open, size);
            case UNION ->
                type.getTypes().stream()
                        .filter(branch -> branch.getType() != Schema.Type.NULL && mayEnter(branch, open))
                        .findFirst()
                        .map(branch -> sample(branch, open, size))
                        .orElse(NullNode.instance);
            case ARRAY ->
                mayEnter(type.getElementType(), open) && size.takes(0)
                        ? JsonData.NODES.arrayNode().add(sample(type.getElementType(), open, size))
                        : JsonData.NODES.arrayNode();
            case MAP -> JsonData.NODES.objectNode();
            case ENUM ->
                size.counted(TextNode.valueOf(
                        type.getEnumSymbols().stream().findFirst().orElse("")));
            case BYTES, FIXED -> size.counted(AvroMeanings.sampleOfBytes(type));
            case STRING -> TextNode.valueOf(AvroMeanings.isUuid(type) ? new UUID(0, 0).toString() : "");
            case INT, LONG -> AvroTimes.show(type, 0);
            case FLOAT, DOUBLE -> DoubleNode.valueOf(0);
            case BOOLEAN -> BooleanNode.FALSE;
            case NULL -> NullNode.instance;
        };
    }

    private static boolean mayEnter(Schema type, Set<String> open) {
        return open.size() < SAMPLE_DEPTH && !open.contains(type.getFullName());
    }

    private static JsonNode sampleRecord(Schema type, Set<String> open, SampleSize size) {
        ObjectNode fields = JsonData.NODES.objectNode();
        if (mayEnter(type, open)) {
            open.add(type.getFullName());
            for (Schema.Field field : type.getFields()) {
                if (!size.takes(field.name().length())) {
                    break;
                }
                fields.set(field.name(), sample(field.schema(), open, size));
            }
            open.remove(type.getFullName());
        }
        return fields;
    }
}

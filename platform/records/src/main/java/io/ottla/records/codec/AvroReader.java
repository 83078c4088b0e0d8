package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.FloatNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.schemas.SchemaLanguage;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;

/** Reads one value of Avro's binary encoding as plain JSON. */
final class AvroReader {
    /** Items of the type null take no bytes, so the length of the data does not bound them. */
    private static final int MAX_VALUES_WITHOUT_BYTES = 100_000;

    private static final int VALUES_PER_BYTE = 4;

    private final AvroInput in;
    private final DecodedSize size;
    private final Set<String> branches = new HashSet<>();
    private long valuesLeft;

    private AvroReader(byte[] bytes, DecodeLimit limit) {
        size = limit.sizeFor(bytes.length);
        in = new AvroInput(bytes);
        valuesLeft = MAX_VALUES_WITHOUT_BYTES + (long) VALUES_PER_BYTE * bytes.length;
    }

    static JsonNode read(Schema schema, byte[] bytes, DecodeLimit limit) {
        return data(schema, bytes, limit).json();
    }

    static PlainCodec.Data data(Schema schema, byte[] bytes, DecodeLimit limit) {
        AvroReader reader = new AvroReader(bytes, limit);
        try {
            JsonNode value = reader.value(schema, 0);
            if (!reader.in.decoder.isEnd()) {
                throw reader.in.unfit("bytes are left behind the last field");
            }
            return new PlainCodec.Data(value, null, reader.branches, null);
        } catch (IOException | AvroRuntimeException e) {
            throw reader.in.unfit(e);
        }
    }

    private JsonNode value(Schema type, int depth) throws IOException {
        if (depth > SchemaLanguage.DEPTH_LIMIT || --valuesLeft < 0) {
            throw in.unfit("they nest too deeply or claim too many values");
        }
        AvroSize.takeOne(type, size);
        return switch (type.getType()) {
            case RECORD -> DebeziumTypes.show(type, fields(type, depth + 1));
            case UNION -> union(type, depth);
            case ARRAY -> items(type.getElementType(), depth + 1);
            case MAP -> entries(type.getValueType(), depth + 1);
            case ENUM -> TextNode.valueOf(in.chosen(type.getEnumSymbols()));
            case FIXED -> AvroMeanings.ofBytes(type, in.bytes(type.getFixedSize()));
            case BYTES -> AvroMeanings.ofBytes(type, in.bytes());
            case STRING -> TextNode.valueOf(string());
            case INT -> AvroTimes.show(type, in.decoder.readInt());
            case LONG -> AvroTimes.show(type, in.decoder.readLong());
            case FLOAT -> FloatNode.valueOf(in.decoder.readFloat());
            case DOUBLE -> DoubleNode.valueOf(in.decoder.readDouble());
            case BOOLEAN -> BooleanNode.valueOf(truth());
            case NULL -> NullNode.instance;
        };
    }

    private JsonNode fields(Schema type, int depth) throws IOException {
        ObjectNode object = JsonData.NODES.objectNode();
        for (Schema.Field field : type.getFields()) {
            in.enter(field);
            object.set(field.name(), value(field.schema(), depth));
            in.leave();
        }
        return object;
    }

    /** The branch is named only where the value alone would be written to another one. */
    private JsonNode union(Schema type, int depth) throws IOException {
        Schema branch = in.chosen(type.getTypes());
        JsonNode value = value(branch, depth);
        boolean evident = AvroUnions.named(type, value).isEmpty()
                && AvroUnions.candidates(type, value).indexOf(branch) == 0;
        if (evident) {
            return value;
        }
        size.take(DecodedSize.OBJECT + DecodedSize.MEMBER);
        branches.add(branch.getFullName());
        return JsonData.NODES.objectNode().set(branch.getFullName(), value);
    }

    private JsonNode items(Schema type, int depth) throws IOException {
        ArrayNode array = JsonData.NODES.arrayNode();
        for (long left = in.blockCount(); left > 0; left = in.itemsAfter(left)) {
            array.add(value(type, depth));
        }
        return array;
    }

    private JsonNode entries(Schema type, int depth) throws IOException {
        ObjectNode object = JsonData.NODES.objectNode();
        for (long left = in.blockCount(); left > 0; left = in.itemsAfter(left)) {
            size.take(DecodedSize.MEMBER + DecodedSize.STRING);
            object.set(string(), value(type, depth));
        }
        return object;
    }

    private boolean truth() throws IOException {
        byte value = in.bytes(1)[0];
        if (value != 0 && value != 1) {
            throw in.unfit("a boolean is neither true nor false");
        }
        return value == 1;
    }

    private String string() throws IOException {
        return Bytes.utf8(in.bytes()).orElseThrow(() -> in.unfit("a string is not UTF-8"));
    }
}

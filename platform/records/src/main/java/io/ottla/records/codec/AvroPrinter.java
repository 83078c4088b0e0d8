package io.ottla.records.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonGenerator;
import io.ottla.schemas.avro.AvroCheck;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;

/** Turns Avro's binary encoding into its JSON encoding, without a tree. Like Avro's own reader, it ignores bytes behind the value. */
final class AvroPrinter {
    private final AvroInput in;
    private final JsonGenerator out;
    private final DecodedSize size;

    private AvroPrinter(AvroInput in, JsonGenerator out, DecodedSize size) {
        this.in = in;
        this.out = out;
        this.size = size;
    }

    static byte[] print(Schema schema, byte[] bytes, DecodeLimit limit) {
        DecodedSize chars = limit.sizeFor(bytes.length);
        ByteArrayOutputStream text = new ByteArrayOutputStream(2 * bytes.length) {
            @Override
            public synchronized void write(byte[] block, int from, int length) {
                chars.takeText(length);
                super.write(block, from, length);
            }
        };
        AvroInput in = new AvroInput(bytes);
        try (JsonGenerator out = JsonData.generator(text)) {
            if (schema.getType() == Schema.Type.BYTES) {
                out.writeString(new String(bytes, ISO_8859_1));
            } else {
                new AvroPrinter(in, out, limit.sizeFor(bytes.length)).value(schema, 0);
            }
        } catch (IOException | AvroRuntimeException e) {
            throw in.unfit(e);
        }
        return text.toByteArray();
    }

    private void value(Schema type, int depth) throws IOException {
        AvroCheck.requireShallow(depth);
        AvroSize.takeOne(type, size);
        switch (type.getType()) {
            case RECORD -> fields(type, depth + 1);
            case UNION -> branch(in.chosen(type.getTypes()), depth + 1);
            case ARRAY -> items(type.getElementType(), depth + 1);
            case MAP -> entries(type.getValueType(), depth + 1);
            case ENUM -> out.writeString(in.chosen(type.getEnumSymbols()));
            case FIXED -> out.writeString(new String(in.bytes(type.getFixedSize()), ISO_8859_1));
            case BYTES -> out.writeString(new String(in.bytes(), ISO_8859_1));
            case STRING -> out.writeString(new String(in.bytes(), StandardCharsets.UTF_8));
            case INT -> out.writeNumber(in.decoder.readInt());
            case LONG -> out.writeNumber(in.decoder.readLong());
            case FLOAT -> fraction(Float.toString(in.decoder.readFloat()));
            case DOUBLE -> fraction(Double.toString(in.decoder.readDouble()));
            case BOOLEAN -> out.writeBoolean(in.decoder.readBoolean());
            case NULL -> out.writeNull();
        }
    }

    /** An exponent has the form that it has in all other JSON of records. NaN and the infinities are strings. */
    private void fraction(String text) throws IOException {
        if (text.contains(".")) {
            out.writeNumber(text.contains("E") ? new BigDecimal(text).toString() : text);
        } else {
            out.writeString(text);
        }
    }

    private void fields(Schema type, int depth) throws IOException {
        out.writeStartObject();
        for (Schema.Field field : type.getFields()) {
            out.writeFieldName(field.name());
            in.enter(field);
            value(field.schema(), depth);
            in.leave();
        }
        out.writeEndObject();
    }

    private void branch(Schema type, int depth) throws IOException {
        if (type.getType() == Schema.Type.NULL) {
            out.writeNull();
            return;
        }
        out.writeStartObject();
        out.writeFieldName(type.getFullName());
        value(type, depth);
        out.writeEndObject();
    }

    private void items(Schema type, int depth) throws IOException {
        out.writeStartArray();
        for (long left = in.blockCount(); left > 0; left = in.itemsAfter(left)) {
            value(type, depth);
        }
        out.writeEndArray();
    }

    private void entries(Schema type, int depth) throws IOException {
        out.writeStartObject();
        for (long left = in.blockCount(); left > 0; left = in.itemsAfter(left)) {
            out.writeFieldName(new String(in.bytes(), StandardCharsets.UTF_8));
            value(type, depth);
        }
        out.writeEndObject();
    }
}

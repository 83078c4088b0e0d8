package io.ottla.http.rest.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.records.codec.AvroSize;
import io.ottla.records.codec.DataCodec;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.DecodedSize;
import io.ottla.records.codec.UnfitData;
import io.ottla.web.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.io.JsonEncoder;

/** Avro's binary encoding, and its JSON encoding: members of unions are named, {@code {"string": "x"}}. */
final class AvroCodec implements DataCodec {
    private static final int LONGEST_MEMBER = 16 << 20;

    static {
        // Avro takes memory for a text or a list as long as the bytes claim it is. Its limits are properties of the
        // JVM.
        limit("org.apache.avro.limits.bytes.maxLength");
        limit("org.apache.avro.limits.string.maxLength");
        limit("org.apache.avro.limits.collectionItems.maxLength");
    }

    private final Schema schema;
    private final long grammarBytes;

    AvroCodec(Schema schema) {
        this.schema = schema;
        this.grammarBytes = AvroSize.ofJsonGrammar(schema);
    }

    private static void limit(String property) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, Integer.toString(LONGEST_MEMBER));
        }
    }

    @Override
    public Optional<String> recordName() {
        return schema.getType() == Schema.Type.RECORD ? Optional.of(schema.getFullName()) : Optional.empty();
    }

    @Override
    public byte[] encode(JsonNode data) {
        if (schema.getType() == Schema.Type.BYTES && data.isTextual()) {
            return data.textValue().getBytes(StandardCharsets.ISO_8859_1);
        }
        DecodeLimit.OF_NODE.sizeFor(0).take(grammarBytes);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            Object datum = new GenericDatumReader<>(schema)
                    .read(null, DecoderFactory.get().jsonDecoder(schema, Json.text(data)));
            BinaryEncoder encoder = EncoderFactory.get().binaryEncoder(out, null);
            new GenericDatumWriter<>(schema).write(datum, encoder);
            encoder.flush();
        } catch (IOException | AvroRuntimeException | ClassCastException | NullPointerException e) {
            throw new UnfitData("The data does not fit the Avro schema: "
                    + AvroMisfit.find(schema, data).orElseGet(e::getMessage));
        } catch (StackOverflowError endless) {
            throw nestsTooDeeply();
        }
        return out.toByteArray();
    }

    @Override
    public byte[] decode(ByteBuffer bytes, DecodeLimit limit) {
        limit.sizeFor(bytes.remaining()).take(grammarBytes);
        ByteArrayOutputStream out = new Text(limit.sizeFor(bytes.remaining()));
        try {
            Object datum = schema.getType() == Schema.Type.BYTES ? bytes : read(bytes, limit);
            JsonEncoder encoder = EncoderFactory.get().jsonEncoder(schema, out);
            new GenericDatumWriter<>(schema).write(datum, encoder);
            encoder.flush();
        } catch (IOException | AvroRuntimeException | UnsupportedOperationException | IndexOutOfBoundsException e) {
            throw new UnfitData("The bytes are not of the Avro schema: " + e.getMessage());
        } catch (StackOverflowError endless) {
            throw nestsTooDeeply();
        }
        return out.toByteArray();
    }

    private static UnfitData nestsTooDeeply() {
        return new UnfitData("The Avro schema nests too deeply");
    }

    private Object read(ByteBuffer bytes, DecodeLimit limit) throws IOException {
        AvroSize.takeValue(schema, decoder(bytes), limit.sizeFor(bytes.remaining()));
        return new GenericDatumReader<>(schema).read(null, decoder(bytes));
    }

    private static Decoder decoder(ByteBuffer bytes) {
        return DecoderFactory.get()
                .binaryDecoder(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining(), null);
    }

    /** Jackson writes to it in blocks. */
    private static final class Text extends ByteArrayOutputStream {
        private final DecodedSize size;

        Text(DecodedSize size) {
            this.size = size;
        }

        @Override
        public synchronized void write(byte[] bytes, int from, int length) {
            size.takeText(length);
            super.write(bytes, from, length);
        }
    }
}

package io.ottla.serdes.avro;

import io.ottla.schemas.LruCache;
import io.ottla.schemas.avro.AvroLanguage;
import io.ottla.schemas.avro.AvroSchema;
import io.ottla.serdes.RegistryDeserializer;
import io.ottla.serdes.SerdeSettings;
import io.ottla.serdes.WireFormat;
import java.io.IOException;
import java.util.Arrays;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.DecoderFactory;

/**
 * Reads what {@link AvroSerializer} and its relatives in other languages write: into generic records, or with {@code
 * specific.avro.reader=true} into generated classes. See {@link SerdeSettings}. Thread-safe once configured.
 *
 * @param <T> what is read
 */
public final class AvroDeserializer<T> extends RegistryDeserializer<T> {
    private static final int CACHED_READERS = 1_000;

    private final LruCache<AvroSchema, DatumReader<Object>> readers = new LruCache<>(CACHED_READERS);

    /** Kafka clients call this constructor and then {@code configure}. */
    public AvroDeserializer() {
        super(new AvroLanguage());
    }

    @Override
    protected Object read(String topic, WireFormat.Framed framed) throws IOException {
        AvroSchema parsed = (AvroSchema) context().parse(context().writerSchema(topic, framed.schema()));
        Schema writer = parsed.schema();
        if (writer.getType() == Schema.Type.BYTES) {
            return Arrays.copyOfRange(framed.bytes(), framed.begin(), framed.bytes().length);
        }
        BinaryDecoder decoder =
                DecoderFactory.get().binaryDecoder(framed.bytes(), framed.begin(), framed.length(), null);
        Object value = readers.get(parsed, _ -> AvroReaders.of(writer, context().settings()))
                .read(null, decoder);
        return writer.getType() == Schema.Type.STRING ? value.toString() : value;
    }
}

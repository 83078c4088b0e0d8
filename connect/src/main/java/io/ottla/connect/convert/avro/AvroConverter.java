package io.ottla.connect.convert.avro;

import static java.util.Objects.requireNonNull;

import io.ottla.connect.convert.Options;
import io.ottla.connect.convert.ReaderSchemas;
import io.ottla.connect.convert.RegistryConverter;
import io.ottla.connect.convert.SchemaVersions;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.avro.AvroLanguage;
import io.ottla.schemas.avro.AvroSchema;
import io.ottla.serdes.RegistryDeserializer;
import io.ottla.serdes.WireFormat;
import io.ottla.serdes.avro.AvroSerializer;
import io.ottla.serdes.avro.AvroValue;
import io.ottla.serdes.registry.SchemaText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DecoderFactory;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;

/** Stands in for {@code io.confluent.connect.avro.AvroConverter}. */
public final class AvroConverter extends RegistryConverter<org.apache.avro.Schema, Object> {
    /** The worker calls {@code configure} next. */
    public AvroConverter() {
        super(new AvroSerializer<>(), new Reader());
    }

    @Override
    protected org.apache.avro.Schema translate(Schema schema, Options options) {
        return new ToAvro(options).schema(schema);
    }

    @Override
    protected Object encode(Schema schema, org.apache.avro.Schema target, Object value, Options options) {
        return new AvroValue(target, requireNonNull(new ToAvro(options).value(schema, target, value)));
    }

    @Override
    protected Object encodeSchemaless(Object value) {
        return Schemaless.write(value);
    }

    private static final class Reader extends RegistryDeserializer<SchemaAndValue> {
        private record Plan(Schema schema, GenericDatumReader<Object> reader) {}

        private final LruCache<List<Object>, Plan> plans = new LruCache<>(1000);
        private final ReaderSchemas readerSchemas = new ReaderSchemas();

        Reader() {
            super(new AvroLanguage());
        }

        private org.apache.avro.Schema parse(SchemaText text) {
            return ((AvroSchema) context().parse(text)).schema();
        }

        @Override
        protected Object read(String topic, WireFormat.Framed framed) throws IOException {
            SchemaText written = context().writerSchema(topic, framed.schema());
            SchemaText text = readerSchemas.of(
                    context(), topic, written, () -> parse(written).getFullName());
            Plan plan = plans.get(List.of(topic, written, text), _ -> {
                var avro = parse(text);
                return new Plan(
                        SchemaVersions.add(
                                new FromAvro(Options.of(context().settings().originals())).schema(avro, false, null),
                                context(),
                                topic,
                                text),
                        new GenericDatumReader<>(parse(written), avro));
            });
            var avro = plan.reader().getExpected();
            Object datum = avro.getType() == org.apache.avro.Schema.Type.BYTES
                    ? ByteBuffer.wrap(framed.bytes(), framed.begin(), framed.length())
                    : plan.reader()
                            .read(
                                    null,
                                    DecoderFactory.get()
                                            .binaryDecoder(framed.bytes(), framed.begin(), framed.length(), null));
            return avro.getFullName().equals(Schemaless.TYPE.getFullName())
                    ? new SchemaAndValue(null, Schemaless.read(datum))
                    : new SchemaAndValue(plan.schema(), FromAvro.value(plan.schema(), avro, datum));
        }
    }
}

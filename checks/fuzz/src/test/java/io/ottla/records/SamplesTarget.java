package io.ottla.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.fuzz.FuzzTarget;
import io.ottla.fuzz.GrowthTarget;
import io.ottla.records.codec.JsonData;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.UnfitData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A schema whose sample the console offers. The first byte chooses the language. The sample is then written, and so is an empty
 * object, which takes all defaults.
 *
 * <p>Findings: an exception other than {@link UnfitData} or {@link SchemaCatalog.Missing}; a sample of more than 4 million characters.
 */
public final class SamplesTarget implements GrowthTarget {
    private static final List<SchemaType> TYPES = List.of(SchemaType.AVRO, SchemaType.PROTOBUF, SchemaType.JSON);

    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (SchemaType type : TYPES) {
            FuzzedSchemas.seeds(type)
                    .forEach(seed -> seeds.add(
                            FuzzTarget.input(TYPES.indexOf(type), seed.schema().getBytes(UTF_8))));
        }
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) {
        SchemaType type = TYPES.get(FuzzTarget.choice(input) % TYPES.size());
        Optional<FuzzedSchemas> registry = FuzzedSchemas.of(type, new String(FuzzTarget.content(input), UTF_8));
        if (registry.isEmpty()) {
            return false;
        }
        try {
            KnownSchema schema = new KnownSchema(registry.get().entry());
            String sample = schema.sample(null);
            assertThat(sample.length()).isLessThan(4 << 20);
            // The target jsonschema-data has the checks by a JSON Schema.
            if (type != SchemaType.JSON) {
                writes(schema, sample);
                writes(schema, "{}");
            }
            return true;
        } catch (UnfitData | SchemaCatalog.Missing refused) {
            return false;
        }
    }

    private static boolean writes(KnownSchema schema, String value) {
        try {
            return schema.write(JsonData.require(value), null).length > 0;
        } catch (UnfitData refused) {
            return false;
        }
    }
}

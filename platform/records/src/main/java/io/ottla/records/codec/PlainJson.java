package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.UnfitData;
import io.ottla.schemas.Utf8Bytes;
import io.ottla.schemas.json.JsonSchemaLanguage;
import io.ottla.schemas.json.JsonValidator;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** JSON with a JSON Schema. Only writing and checking need the validator. */
final class PlainJson implements PlainCodec {
    private final String text;
    private final List<NamedSchema> references;
    private volatile @Nullable JsonSchemaCodec validating;

    PlainJson(String text, List<NamedSchema> references) {
        this.text = text;
        this.references = references;
    }

    @Override
    public Data read(ByteBuffer bytes, DecodeLimit limit) {
        byte[] all = Utils.toArray(bytes);
        limit.requireTreeFits(all);
        return new Data(JsonData.parse(all).orElseThrow(() -> new UnfitData("The bytes are not JSON")), null);
    }

    @Override
    public byte[] write(Data data) {
        return encode(data.json(), false);
    }

    @Override
    public byte[] decode(ByteBuffer bytes, DecodeLimit limit) {
        return JsonData.compact(Utils.toArray(bytes)).orElseThrow(() -> new UnfitData("The bytes are not JSON"));
    }

    @Override
    public byte[] encode(JsonNode data, boolean strict) {
        return validator().encode(data);
    }

    @Override
    public Optional<String> misfit(ByteBuffer bytes, DecodeLimit limit, boolean formats) {
        byte[] all = Utils.toArray(bytes);
        if (!Utf8Bytes.areValid(all)) {
            return Optional.of("The bytes are not JSON in UTF-8");
        }
        limit.requireTreeFits(all);
        Optional<JsonNode> data = JsonData.parse(all);
        return data.isEmpty()
                ? Optional.of("The bytes are not JSON in UTF-8 without a byte order mark, or nest too deeply")
                : validator().misfit(data.get(), JsonSchemaCodec.steps(all.length, limit.brief()), formats);
    }

    @Override
    public void requireCheckable() {
        validator().requireCheckable();
    }

    @Override
    public Optional<String> recordName() {
        return Optional.ofNullable(JsonText.parse(text).path("title").textValue());
    }

    /** Two threads may both compile the schema. */
    private JsonSchemaCodec validator() {
        JsonSchemaCodec compiled = validating;
        if (compiled == null) {
            compiled = new JsonSchemaCodec(text, references);
            validating = compiled;
        }
        return compiled;
    }

    @Override
    public JsonNode sample() {
        return new JsonSchemaLanguage()
                .parse(text, references, false)
                .sample(JsonValidator.judge(JsonSchemaCodec.steps(0, false)));
    }
}

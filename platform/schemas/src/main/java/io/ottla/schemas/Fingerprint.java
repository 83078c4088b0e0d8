package io.ottla.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The guid of schemas registered at {@code ottla.version} 1. */
public final class Fingerprint {
    private Fingerprint() {}

    /** Hashes a schema. The result is stored, so the recipe must not change. */
    public static UUID of(
            SchemaType type,
            String text,
            List<Reference> references,
            @Nullable JsonNode metadata,
            @Nullable JsonNode ruleSet) {
        StringBuilder all = new StringBuilder(type.name()).append('\n').append(text);
        for (Reference reference : references) {
            all.append('\n').append(reference.name()).append('\n').append(reference.subject());
            all.append('\n').append(reference.version());
        }
        all.append('\n').append(metadata == null ? "" : JsonText.compact(JsonText.sorted(metadata)));
        all.append('\n').append(ruleSet == null ? "" : JsonText.compact(JsonText.sorted(ruleSet)));
        return UUID.nameUUIDFromBytes(all.toString().getBytes(StandardCharsets.UTF_8));
    }
}

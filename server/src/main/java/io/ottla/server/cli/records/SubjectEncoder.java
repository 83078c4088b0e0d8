package io.ottla.server.cli.records;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.records.KnownSchema;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.codec.JsonData;
import io.ottla.records.codec.UnfitData;
import io.ottla.server.cli.command.CommandFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Encodes with the chosen version of a subject, or with its newest. Data that the newest refuses gets the version that its line names. */
final class SubjectEncoder implements EncodingOptions.Encoder {
    private final SchemaCatalog catalog;
    private final String subject;
    private final boolean chosen;
    private final @Nullable String message;
    private final KnownSchema first;

    /** It holds only versions that the subject has. */
    private final Map<Integer, KnownSchema> versions = new HashMap<>();

    /** Throws {@link SchemaCatalog.Missing} if the subject or the version does not exist. */
    SubjectEncoder(SchemaCatalog catalog, String subject, @Nullable Integer version, @Nullable String message) {
        this.catalog = catalog;
        this.subject = subject;
        this.chosen = version != null;
        this.message = message;
        first = fetch(() -> version == null ? catalog.latest(subject) : catalog.version(subject, version));
    }

    @Override
    public byte[] encode(byte[] typed, JsonNode decoding) {
        JsonNode data = JsonData.require(EncodingOptions.text(typed));
        String name = message == null ? decoding.path("message").textValue() : message;
        try {
            return first.write(data, name);
        } catch (UnfitData unfit) {
            int own = decoding.path("version").asInt();
            if (chosen || own < 1) {
                throw unfit;
            }
            try {
                return versions.computeIfAbsent(own, number -> fetch(() -> catalog.version(subject, number)))
                        .write(data, name);
            } catch (SchemaCatalog.Missing | UnfitData neither) {
                throw unfit;
            }
        }
    }

    private static KnownSchema fetch(Supplier<SchemaCatalog.Entry> lookup) {
        try {
            return new KnownSchema(lookup.get());
        } catch (SchemaCatalog.Unavailable outage) {
            throw new CommandFailure(String.valueOf(outage.getMessage()), outage);
        }
    }
}

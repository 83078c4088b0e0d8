package io.ottla.server.cli.records;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.records.KnownSchema;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.codec.JsonData;
import io.ottla.schemas.UnfitData;
import io.ottla.server.cli.command.CommandFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Encodes with the chosen version of a subject, or with its newest. Data that the newest refuses gets the version that its line names. */
final class SubjectEncoder implements EncodingOptions.Encoder {
    private static final int MAX_VERSIONS = 1_000;

    private final SchemaCatalog catalog;
    private final String subject;
    private final boolean chosen;
    private final @Nullable String message;
    private final KnownSchema first;

    private final Map<Integer, Optional<KnownSchema>> versions = new HashMap<>();

    /** Throws {@link SchemaCatalog.Missing} if the subject or the version does not exist. */
    SubjectEncoder(SchemaCatalog catalog, String subject, @Nullable Integer version, @Nullable String message) {
        this.catalog = catalog;
        this.subject = subject;
        this.chosen = version != null;
        this.message = message;
        first = fetch(() -> version == null ? catalog.latest(subject) : catalog.version(subject, version));
    }

    /** As {@link KnownSchema#warnings}. */
    List<String> warnings() {
        return first.warnings();
    }

    @Override
    public byte[] encode(byte[] typed, JsonNode decoding) {
        JsonNode data = JsonData.require(EncodingOptions.text(typed));
        String name = message == null ? decoding.path("message").textValue() : message;
        if (name == null
                && ReplayOptions.wasUndecoded(decoding)
                && first.codec().messages().size() > 1) {
            throw new UnfitData("the schema has the messages "
                    + String.join(", ", first.codec().messages())
                    + "; name one with --message, or as 'message' in the line's decoding");
        }
        Optional<KnownSchema> own = version(decoding.path("version").asInt());
        try {
            return first.rewrite(data, name, own.orElse(first));
        } catch (UnfitData unfit) {
            try {
                return own.filter(_ -> !chosen).orElseThrow(() -> unfit).write(data, name);
            } catch (UnfitData neither) {
                throw unfit;
            }
        }
    }

    private Optional<KnownSchema> version(int number) {
        if (number < 1) {
            return Optional.empty();
        }
        if (versions.size() >= MAX_VERSIONS) {
            versions.clear();
        }
        return versions.computeIfAbsent(number, _ -> {
            try {
                return Optional.of(fetch(() -> catalog.version(subject, number)));
            } catch (SchemaCatalog.Missing missing) {
                return Optional.empty();
            }
        });
    }

    private static KnownSchema fetch(Supplier<SchemaCatalog.Entry> lookup) {
        try {
            return new KnownSchema(lookup.get());
        } catch (SchemaCatalog.Unavailable outage) {
            throw new CommandFailure(String.valueOf(outage.getMessage()), outage);
        }
    }
}

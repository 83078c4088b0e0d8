package io.ottla.http.rest.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.http.rest.format.SchemaFormats.Written;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The formats that a client chose for the records that it reads. {@link RecordOutput} renders them.
 *
 * @param key the format of keys, if the client chose one
 * @param value the format of values, likewise
 */
public record ChosenFormats(Optional<Chosen> key, Optional<Chosen> value) {

    private static final Set<String> SCHEMA_FORMATS = Set.of("AVRO", "JSONSCHEMA", "PROTOBUF");

    /**
     * A format that the client chose.
     *
     * @param name what it is called
     * @param waits whether reading may wait for the schema registry
     * @param reader the data in a key or value; empty if it is not of the format
     */
    public record Chosen(String name, boolean waits, Function<Written, Optional<JsonNode>> reader) {}

    /**
     * As the query of a call asks for by {@code key_format} and {@code value_format}.
     *
     * @param schemas the formats that need a schema, if a registry is at hand
     */
    public static ChosenFormats of(Call call, Optional<SchemaFormats> schemas) {
        return new ChosenFormats(format(call, "key_format", schemas), format(call, "value_format", schemas));
    }

    /** Whether writing may wait for the schema registry. */
    public boolean waits() {
        return key.filter(Chosen::waits).isPresent()
                || value.filter(Chosen::waits).isPresent();
    }

    private static Optional<Chosen> format(Call call, String parameter, Optional<SchemaFormats> schemas) {
        return call.query(parameter)
                .map(name -> name.toUpperCase(Locale.ROOT))
                .filter(name -> !name.equals("AUTO"))
                .map(name -> DataFormat.named(name)
                        .map(format -> new Chosen(name, false, written -> format.read(written.bytes())))
                        .or(() -> schemas.filter(known -> SCHEMA_FORMATS.contains(name))
                                .map(known -> new Chosen(name, true, written -> decoded(known, name, written))))
                        .orElseThrow(() -> HttpError.of(
                                400,
                                "The query parameter " + parameter
                                        + " must be AUTO, BINARY, JSON, STRING, AVRO, JSONSCHEMA or PROTOBUF")));
    }

    private static Optional<JsonNode> decoded(SchemaFormats schemas, String type, Written written) {
        try {
            return Optional.of(schemas.decode(type, written));
        } catch (HttpError refused) {
            if (!SchemaFormats.isBadRecord(refused) || refused.code() == SchemaFormats.TOO_LARGE) {
                throw refused;
            }
            return Optional.empty();
        }
    }
}

package io.ottla.http.rest.format;

import io.ottla.http.rest.format.SchemaFormats.Written;
import io.ottla.records.FramedData;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** The formats that a client chose for the keys and values that it reads. {@link RecordOutput} renders them. */
public record ChosenFormats(Chosen key, Chosen value) {

    /**
     * A format that the client chose.
     *
     * @param schemas the caller's, if reading may wait for the schema registry
     * @param reader throws an {@link HttpError} if the data is not of the format, or its schema cannot be had
     */
    public record Chosen(String name, Optional<SchemaFormats> schemas, Function<Written, Decoded> reader) {
        /** Whether reading may wait for the schema registry. */
        public boolean waits() {
            return schemas.isPresent();
        }
    }

    /** As the query of a call asks for by {@code key_format} and {@code value_format}. */
    public static ChosenFormats of(Call call, SchemaFormats schemas) {
        return new ChosenFormats(format(call, "key_format", schemas), format(call, "value_format", schemas));
    }

    /** Whether writing may wait for the schema registry. */
    public boolean waits() {
        return key.waits() || value.waits();
    }

    /** A copy of these formats that runs the action, on any thread, when a format makes a response fail. */
    public ChosenFormats onFailure(Runnable action) {
        return new ChosenFormats(watched(key, action), watched(value, action));
    }

    private static Chosen watched(Chosen format, Runnable action) {
        return new Chosen(format.name(), format.schemas(), written -> {
            try {
                return format.reader().apply(written);
            } catch (RuntimeException failure) {
                if (!(failure instanceof HttpError refused && SchemaFormats.isBadRecord(refused))) {
                    action.run();
                }
                throw failure;
            }
        });
    }

    private static Chosen format(Call call, String parameter, SchemaFormats schemas) {
        return named(call.query(parameter).orElse("AUTO"), schemas)
                .orElseThrow(() -> HttpError.of(
                        400,
                        "The query parameter " + parameter
                                + " must be AUTO, DECODED, BINARY, JSON, STRING, AVRO, JSONSCHEMA or PROTOBUF"));
    }

    /** The format of this name, whatever its case. */
    public static Optional<Chosen> named(String asked, SchemaFormats schemas) {
        String name = asked.toUpperCase(Locale.ROOT);
        if (name.equals("AUTO")) {
            return Optional.of(new Chosen(name, Optional.empty(), written -> detect(written.bytes())));
        }
        if (name.equals("DECODED")) {
            return Optional.of(new Chosen(name, Optional.of(schemas), written -> byItsSchema(schemas, written)));
        }
        if (SchemaFormats.TYPES.contains(name)) {
            return Optional.of(
                    new Chosen(name, Optional.of(schemas), written -> schemas.decode(Optional.of(name), written)));
        }
        return DataFormat.named(name)
                .map(format -> new Chosen(
                        name,
                        Optional.empty(),
                        written -> format.read(written.bytes())
                                .orElseThrow(() -> HttpError.coded(
                                        408,
                                        SchemaFormats.UNDECODABLE,
                                        "Error reading message: it is not of the format " + name))));
    }

    /** A number or a UUID may only seem to name a schema. */
    private static Decoded byItsSchema(SchemaFormats schemas, Written written) {
        boolean inHeader = written.header() != null;
        try {
            return inHeader || FramedData.looksFramed(written.bytes())
                    ? schemas.decode(Optional.empty(), written)
                    : detect(written.bytes());
        } catch (HttpError refused) {
            if (inHeader || refused.isFailure() || !FramedData.mayBeNumberOrUuid(written.bytes())) {
                throw refused;
            }
            return detect(written.bytes());
        }
    }

    /** JSON, else text, else base64. A number or a word alone counts as text, because it is rarely meant as JSON. */
    private static Decoded detect(byte[] bytes) {
        boolean likeJson = bytes.length > 0 && (bytes[0] == '{' || bytes[0] == '[' || bytes[0] == '"');
        return (likeJson ? DataFormat.JSON.read(bytes) : Optional.<Decoded>empty())
                .or(() -> DataFormat.STRING.read(bytes))
                .or(() -> DataFormat.BINARY.read(bytes))
                .orElseThrow();
    }
}

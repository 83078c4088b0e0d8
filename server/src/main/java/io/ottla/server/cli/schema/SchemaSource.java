package io.ottla.server.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.schemas.avro.AvroMeaningRules;
import io.ottla.serdes.registry.RegistryException;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.RegistryOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.Words;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name a schema file, its type, its references and its subject. */
public final class SchemaSource {
    private static final String STANDARD_INPUT = "-";
    private static final int INCOMPATIBLE = 40901;
    private static final int INVALID_SCHEMA = 42201;

    /** The languages of schemas. */
    public enum Type {
        AVRO,
        JSON,
        PROTOBUF
    }

    @Parameters(
            index = "0",
            paramLabel = "SUBJECT",
            description = "The subject, such as orders-value for the values of the topic orders.")
    private String subject = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The schema's file, or - for standard input.")
    private String file = "";

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "avro, json or protobuf (default: by the file's name: .json, .proto; else avro).")
    private Optional<Type> type = Optional.empty();

    @Option(
            names = "--reference",
            paramLabel = "NAME=SUBJECT:VERSION",
            description = "A schema that this one refers to; may be given several times.")
    private List<String> references = new ArrayList<>();

    /** The subject as it was typed. */
    String subject() {
        return subject;
    }

    /** The subject as a part of a path. */
    String subjectPart() {
        return RegistryOptions.part(subject);
    }

    /** Posts the schema to a path of the registry, and warns of its parts that have no effect. */
    JsonNode post(RegistryOptions registry, String path, Console console) throws IOException {
        String text = text(console.in());
        try {
            JsonNode answer = registry.post(path, request(text));
            if (type.orElseGet(this::typeOfFile) == Type.AVRO) {
                AvroMeaningRules.ignored(text)
                        .forEach(warning -> console.err().println("ottla: " + Words.oneLine(warning)));
            }
            return answer;
        } catch (CommandFailure failure) {
            if (failure.getCause() instanceof RegistryException refusal
                    && refusal.errorCode() == INVALID_SCHEMA
                    && type.isEmpty()) {
                throw new CommandFailure(failure.getMessage() + System.lineSeparator() + typeAdvice(), refusal);
            }
            if (failure.getCause() instanceof RegistryException refusal && refusal.errorCode() == INCOMPATIBLE) {
                throw new CommandFailure(Findings.explainRefusal(String.valueOf(failure.getMessage())), refusal);
            }
            throw failure;
        }
    }

    private String typeAdvice() {
        return switch (typeOfFile()) {
            case JSON -> "A .json file is read as JSON Schema. If it is an Avro schema, add --type avro.";
            case AVRO -> "The file was read as Avro. For another language, add --type json or --type protobuf.";
            case PROTOBUF -> "A .proto file is read as Protobuf.";
        };
    }

    private ObjectNode request(String text) {
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        request.put("schema", text);
        request.put("schemaType", type.orElseGet(this::typeOfFile).name());
        ArrayNode list = request.putArray("references");
        references.forEach(reference -> list.add(reference(reference)));
        return request;
    }

    private String text(InputStream standardInput) throws IOException {
        return file.equals(STANDARD_INPUT)
                ? TextFiles.read(standardInput, "standard input")
                : TextFiles.read(Path.of(file));
    }

    private Type typeOfFile() {
        return typeOf(file);
    }

    /** The language by a file's name. */
    public static Type typeOf(String file) {
        String name = file.toLowerCase(Locale.ROOT);
        if (name.endsWith(".proto")) {
            return Type.PROTOBUF;
        }
        return name.endsWith(".json") ? Type.JSON : Type.AVRO;
    }

    private static ObjectNode reference(String text) {
        int equals = text.indexOf('=');
        int colon = text.lastIndexOf(':');
        if (equals < 1 || colon <= equals + 1) {
            throw new UsageError("--reference " + text + " is not NAME=SUBJECT:VERSION");
        }
        try {
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("name", text.substring(0, equals))
                    .put("subject", text.substring(equals + 1, colon))
                    .put("version", Integer.parseInt(text.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw new UsageError("--reference " + text + " does not end in a version");
        }
    }
}

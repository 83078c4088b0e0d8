package io.ottla.http.rest.stream;

import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.http.rest.format.DataFormat;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;

/** Reads the query of a call that reads a topic. Each method refuses with 400 what it does not understand. */
public final class ReadQuery {
    private ReadQuery() {}

    /** A misspelt parameter would change what is read. A name that begins with an underscore is the client's own. */
    public static void requireKnown(Call call, List<String> known) {
        for (String name : call.request().getUri().query().toMap().keySet()) {
            if (!known.contains(name) && !name.isEmpty() && !name.startsWith("_")) {
                throw HttpError.of(
                        400,
                        "The query parameter " + name + " is unknown; this route takes " + String.join(", ", known)
                                + ", and ignores names that begin with _");
            }
        }
    }

    /** A parameter that is true or false. */
    public static boolean flag(Call call, String name, boolean otherwise) {
        return switch (call.query(name).orElse(String.valueOf(otherwise)).toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw HttpError.of(400, "The query parameter " + name + " must be true or false");
        };
    }

    /** The partitions that it names; empty for all. */
    public static Set<Integer> partitions(Call call) {
        Set<Integer> partitions = new HashSet<>();
        try {
            call.query("partition")
                    .ifPresent(list -> List.of(list.split(",", -1))
                            .forEach(number -> partitions.add(Integer.parseInt(number.strip()))));
        } catch (NumberFormatException e) {
            throw HttpError.of(400, "The query parameter partition must be a list of numbers");
        }
        return partitions;
    }

    static IsolationLevel isolation(Call call) {
        return switch (call.query("isolation_level").orElse("read_committed").toLowerCase(Locale.ROOT)) {
            case "read_committed" -> IsolationLevel.READ_COMMITTED;
            case "read_uncommitted" -> IsolationLevel.READ_UNCOMMITTED;
            default ->
                throw HttpError.of(
                        400, "The query parameter isolation_level must be read_committed or read_uncommitted");
        };
    }

    /** The bytes of the key that it names. */
    public static Optional<byte[]> key(Call call) {
        return call.query("key").map(text -> {
            if (!call.query("key_format").orElse("").equalsIgnoreCase(DataFormat.BINARY.name())) {
                return text.getBytes(StandardCharsets.UTF_8);
            }
            try {
                byte[] key = DataFormat.BINARY.write(TextNode.valueOf(text));
                return key == null ? new byte[0] : key;
            } catch (HttpError unfit) {
                throw HttpError.of(400, "The query parameter key must be base64 where key_format is BINARY");
            }
        });
    }
}

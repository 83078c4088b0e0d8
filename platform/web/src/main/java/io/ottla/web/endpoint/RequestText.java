package io.ottla.web.endpoint;

import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.text.TextFiles;
import io.ottla.web.Json;
import java.io.IOException;
import java.util.Optional;

/** Reads a request's body as users' files are read, because it is often one: {@code curl --data-binary @file}. */
public final class RequestText {
    private RequestText() {}

    /** The JSON document in a body; empty if it is malformed. Refuses another encoding and an exceeded limit by name, with 400. */
    public static Optional<JsonNode> json(ByteString body) {
        return Json.parse(body)
                .or(() -> Json.obstacle(body).map(why -> {
                    throw HttpError.of(400, "The request " + why);
                }));
    }

    /** The text as {@link TextFiles} decodes it. Refuses other bytes with 400. */
    public static String of(ByteString body) {
        try {
            return TextFiles.decode(body.toArrayUnsafe(), "The body");
        } catch (IOException e) {
            throw HttpError.of(400, String.valueOf(e.getMessage()));
        }
    }
}

package io.ottla.http.rest.stream;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpCharsets;
import akka.http.javadsl.model.MediaType;
import akka.http.javadsl.model.MediaTypes;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** How a stream frames its elements. */
enum StreamKind {
    EVENTS,
    LINES,
    SOCKET;

    static final ContentType EVENTS_TYPE = type("text", "event-stream");
    static final ContentType LINES_TYPE = type("application", "x-ndjson");

    /** Refuses with 406 a call that takes no stream. */
    static StreamKind of(Call call) {
        if (call.request().getAttribute(AttributeKeys.webSocketUpgrade).isPresent()) {
            return SOCKET;
        }
        MediaType preferred = call.preferred(List.of(LINES_TYPE.mediaType(), EVENTS_TYPE.mediaType()))
                .orElseThrow(() -> HttpError.of(406, "HTTP 406 Not Acceptable"));
        return preferred.equals(EVENTS_TYPE.mediaType()) ? EVENTS : LINES;
    }

    /** Whether a gap is an element of the stream. */
    boolean tellsGaps(boolean hasNotices) {
        return hasNotices || this == EVENTS;
    }

    /** An element that is no record. Only an event has a name and an id. */
    ByteString notice(String name, Optional<String> id, JsonNode content) {
        return ByteString.fromString(
                switch (this) {
                    case EVENTS ->
                        "event: " + name + "\n"
                                + id.map(text -> "id: " + text + "\n").orElse("") + "data: " + content + "\n\n";
                    case LINES -> content + "\n";
                    case SOCKET -> content.toString();
                });
    }

    /** A browser keeps the id of a block without data, and tells its page nothing of that block. */
    static ByteString idAlone(String id) {
        return ByteString.fromString("id: " + id + "\n\n");
    }

    private static ContentType type(String main, String sub) {
        return ContentTypes.create(
                MediaTypes.customWithFixedCharset(main, sub, HttpCharsets.UTF_8, new HashMap<>(), false));
    }
}

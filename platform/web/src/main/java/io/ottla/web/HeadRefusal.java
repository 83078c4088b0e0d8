package io.ottla.web;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.util.ByteString;
import java.util.Arrays;
import java.util.Optional;

/**
 * Why a request head does not reach the parser. The parser gets a small substitute that names the reason, so the refusal
 * follows the connection's earlier responses in order. A client that sends such a request only gets the refusal.
 */
enum HeadRefusal {
    TOO_LONG(431, "The request line and headers are longer than " + RequestFraming.MAX_HEAD_BYTES + " bytes"),
    TOO_MANY_ITEMS(431, "The headers list more than " + HeadWeight.MAX_ITEMS + " items"),
    NO_ROOM(503, "This node holds too many large request heads; retry, or use another node"),
    UNCLEAR_LENGTH(400, "Send either one Content-Length with a number, or Transfer-Encoding: chunked");

    private static final String HEADER = "ottla-refused-head";

    private final int status;
    private final String message;

    HeadRefusal(int status, String message) {
        this.status = status;
        this.message = message;
    }

    /** The reason that a substitute names; empty for any other request. */
    static Optional<HeadRefusal> of(HttpRequest request) {
        return request.getHeader(HEADER)
                .flatMap(header -> Arrays.stream(values())
                        .filter(reason -> reason.name().equals(header.value()))
                        .findFirst());
    }

    ByteString substitute() {
        return ByteString.fromString("GET / HTTP/1.1\r\nHost: localhost\r\n" + HEADER + ": " + name() + "\r\n\r\n");
    }

    HttpResponse response() {
        return JsonError.response(StatusCodes.get(status), message);
    }

    String message() {
        return message;
    }
}

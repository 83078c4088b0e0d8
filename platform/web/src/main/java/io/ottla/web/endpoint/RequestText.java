package io.ottla.web.endpoint;

import akka.util.ByteString;
import io.ottla.text.TextFiles;
import java.io.IOException;

/** Reads a request's body as users' files are read, because it is often one: {@code curl --data-binary @file}. */
public final class RequestText {
    private RequestText() {}

    /** The text in UTF-8, UTF-16 or Latin-1, without a byte order mark. Refuses other bytes with 400. */
    public static String of(ByteString body) {
        try {
            return TextFiles.decode(body.toArrayUnsafe(), "The body");
        } catch (IOException e) {
            throw HttpError.of(400, String.valueOf(e.getMessage()));
        }
    }
}

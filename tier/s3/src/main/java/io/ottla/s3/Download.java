package io.ottla.s3;

import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoreException.Kind;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** The answer to a GET, whose body is still to be read. */
record Download(ResponseInputStream<GetObjectResponse> body, Exchanges.Exchange exchange, Failures failures) {
    /** The length of a whole object, or of an answer that names none. */
    static final long UNKNOWN = -1;

    private static final int BUFFER_BYTES = 64 * 1024;
    private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-(\\d{1,18})/.+");

    /** Writes the range that was asked for, and releases the connection. */
    void copy(long position, long length, OutputStream target) throws IOException {
        boolean drained = false;
        try {
            if (length > 0) {
                checkRange(body.response(), position, length);
            }
            transfer(
                    length == UNKNOWN
                            ? Objects.requireNonNullElse(body.response().contentLength(), UNKNOWN)
                            : length,
                    target);
            drained = length != 0 && exchange.run(body::read) < 0;
        } finally {
            // A connection returns to the pool at the end of its body. Closing the stream would read all the rest.
            if (!drained) {
                body.abort();
            }
        }
    }

    /** The status proves nothing: some servers answer a range with 200. */
    private void checkRange(GetObjectResponse answer, long position, long length) throws StoreException {
        Matcher range = RANGE.matcher(Objects.requireNonNullElse(answer.contentRange(), ""));
        boolean named = range.matches();
        long first = named ? Long.parseLong(range.group(1)) : 0;
        long sent = Objects.requireNonNullElse(answer.contentLength(), UNKNOWN);
        long bytes = named ? Long.parseLong(range.group(2)) - first + 1 : sent;
        if (first == position && bytes != UNKNOWN && bytes < length) {
            throw failures.tooShort();
        }
        if (first != position || bytes != length || (sent != UNKNOWN && sent != length)) {
            throw failures.ofServer(Kind.DAMAGED, "does not send the wanted range of bytes", S3Settings.ENDPOINT);
        }
    }

    private void transfer(long wanted, OutputStream target) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long left = wanted == UNKNOWN ? Long.MAX_VALUE : wanted;
        while (left > 0) {
            int most = (int) Math.min(buffer.length, left);
            int read = exchange.run(() -> body.readNBytes(buffer, 0, most));
            if (read < most && wanted != UNKNOWN) {
                throw failures.cutOff();
            }
            target.write(buffer, 0, read);
            left = read < most ? 0 : left - read;
        }
    }
}

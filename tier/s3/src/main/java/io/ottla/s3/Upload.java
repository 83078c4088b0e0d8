package io.ottla.s3;

import io.ottla.tier.store.Content;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;

/** A caller's content as the body of a request. It keeps what the content throws, which the SDK would report as its own failure. */
final class Upload implements AutoCloseable {
    private final Content content;
    private final List<InputStream> streams = new ArrayList<>();
    private @Nullable Exception failure;

    Upload(Content content) {
        this.content = content;
    }

    /** Reads the content once, for the header Content-MD5. */
    String md5() throws IOException {
        MessageDigest digest;
        try {
            digest = MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException none) {
            throw S3Settings.wrong("this JVM has no MD5, which uploads to S3 need");
        }
        try (InputStream in = content.open()) {
            long bytes = in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            if (bytes != content.length()) {
                throw new IOException("the content has " + bytes + " bytes, not " + content.length());
            }
        }
        return Base64.getEncoder().encodeToString(digest.digest());
    }

    /** The HTTP client reads more of the body when the connection has taken the last part. Each read runs {@code moved}. */
    RequestBody body(Runnable moved) {
        return RequestBody.fromContentProvider(() -> new Source(moved), content.length(), "application/octet-stream");
    }

    /** Throws what the content has thrown, if anything. */
    void rethrow() throws IOException {
        if (failure instanceof IOException checked) {
            throw checked;
        }
        if (failure instanceof RuntimeException unchecked) {
            throw unchecked;
        }
    }

    @Override
    public void close() throws IOException {
        for (InputStream stream : streams) {
            stream.close();
        }
    }

    /** The SDK asks for streams that it never reads, and does not close all of them. */
    private final class Source extends InputStream {
        private final Runnable moved;
        private @Nullable InputStream in;

        Source(Runnable moved) {
            this.moved = moved;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return readNBytes(one, 0, 1) == 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            moved.run();
            try {
                if (in == null) {
                    in = content.open();
                    streams.add(in);
                }
                return in.read(buffer, offset, length);
            } catch (IOException | RuntimeException thrown) {
                failure = thrown;
                throw thrown;
            }
        }
    }
}

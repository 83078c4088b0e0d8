package io.ottla.tier.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The bytes of an object. They may be read more than once. */
public interface Content {
    /** How many bytes there are. */
    long length();

    /** A new stream from the first byte on. The caller closes it. */
    InputStream open() throws IOException;

    /** Is called now and then while the upload waits for its turn. It must not block. What it throws ends the upload. */
    default void waiting() throws IOException {}

    /** Bytes in memory. */
    static Content of(byte[] bytes) {
        return new Content() {
            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public InputStream open() {
                return new ByteArrayInputStream(bytes);
            }
        };
    }
}

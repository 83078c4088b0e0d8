package io.ottla.tier.store;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Consumer;

/**
 * A bucket or a directory. Keys are relative to the store's URL, and {@code /} separates their parts. Every method blocks, may be
 * called from any thread, and makes one attempt.
 *
 * <p>A failure of the store is a {@link StoreException}. What a caller's {@link Content} or stream throws is passed on unchanged.
 */
public interface ObjectStore extends AutoCloseable {
    /** Stores an object, whole or not at all. After a failure it may still appear later. */
    void put(String key, Content content) throws IOException;

    /** Writes a whole object to the stream. */
    void get(String key, OutputStream target) throws IOException;

    /** Writes exactly {@code length} bytes of an object to the stream, or fails. */
    void get(String key, long position, long length, OutputStream target) throws IOException;

    /** Visits all objects below a folder, at any depth and in no order. A folder that does not exist has none. */
    void list(String folder, Consumer<StoredObject> visitor) throws IOException;

    /** The names of the folders directly below this one; {@code ""} is the root. A listed folder may be empty. */
    List<String> folders(String folder) throws IOException;

    /** Deletes an object. One that does not exist counts as deleted. */
    void delete(String key) throws IOException;

    /** Deletes objects in any order, with as few requests as the store allows. After a failure, some may be gone. */
    default void deleteAll(List<String> keys) throws IOException {
        for (String key : keys) {
            delete(key);
        }
    }

    @Override
    void close();
}

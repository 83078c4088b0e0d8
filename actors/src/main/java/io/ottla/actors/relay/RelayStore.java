package io.ottla.actors.relay;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The folder of the store that the records go through. Each method may block, and makes one attempt. A failure names its cause. */
public interface RelayStore {
    /** Stores these parts as one object. After a failure it may still appear later. */
    void put(String object, List<byte[]> parts) throws IOException;

    /** Reads exactly this range. */
    byte[] get(String object, int position, int length) throws IOException;

    /** An object that does not exist counts as deleted. */
    void delete(List<String> objects) throws IOException;

    /** Visits the objects of all nodes. */
    void list(Consumer<String> visitor) throws IOException;

    /** The part at this position of an object, encrypted; empty if the store has no key. */
    Optional<byte[]> seal(String object, int position, byte[] clear);

    /** Decrypts such a part. */
    byte[] open(String object, int position, byte[] sealed) throws IOException;
}

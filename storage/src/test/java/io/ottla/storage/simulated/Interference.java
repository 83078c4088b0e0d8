package io.ottla.storage.simulated;

import java.io.IOException;
import java.nio.file.Path;

/** What happens just before one access to a file: the work of another thread, or an error. See {@link InMemoryDisk#beforeNext}. */
@FunctionalInterface
public interface Interference {
    /** Runs on the thread of the access, which fails with whatever this throws. */
    void before(Path file) throws IOException;
}

package io.ottla.streams.store;

import java.nio.file.Path;

/** What the folders of built-in stores tell without opening them. */
public final class StoreFolders {
    private StoreFolders() {}

    /** Whether a store in a task's folder records that its values have headers. */
    public static boolean holdsHeaders(Path task, String store) {
        return StoreLayout.lineIn(RocksBytes.folder(store, task))
                .filter(line -> line.endsWith(ValueFormat.HEADERS.name()))
                .isPresent();
    }
}

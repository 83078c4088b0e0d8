package io.ottla.storage.segment;

/**
 * A snapshot of a {@link SparseIndex}. The older entries are in the file, and the newest {@code pending} ones in the arrays. The writer fills
 * only later slots of the arrays, so readers see no change.
 */
public final class IndexEntries {
    private static final long[] NO_KEYS = {};
    private static final int[] NO_VALUES = {};

    private final int inFile;
    private final long[] keys;
    private final int[] values;
    private final int pending;

    IndexEntries(int inFile, long[] keys, int[] values, int pending) {
        this.inFile = inFile;
        this.keys = keys;
        this.values = values;
        this.pending = pending;
    }

    static IndexEntries inFile(int count) {
        return new IndexEntries(count, NO_KEYS, NO_VALUES, 0);
    }

    public int count() {
        return inFile + pending;
    }

    int inFile() {
        return inFile;
    }

    long[] keys() {
        return keys;
    }

    int[] values() {
        return values;
    }

    int pending() {
        return pending;
    }
}

package io.ottla.streams.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.jspecify.annotations.Nullable;

/**
 * The kind of a store and the format of its values. The file {@code LAYOUT} in the store's folder records them:
 *
 * <pre>
 * ottla-store 1 WINDOW TIMESTAMPED
 * </pre>
 *
 * @param unrecorded the format of a database without that file, or null if it could be one of several
 */
record StoreLayout(Kind kind, ValueFormat format, @Nullable ValueFormat unrecorded) {
    private static final String FILE = "LAYOUT";
    private static final String HEADER = "ottla-store 1 ";

    /** The kinds differ in their keys. */
    enum Kind {
        KEY_VALUE,
        VERSIONED,
        WINDOW,
        SESSION
    }

    /** Whether a key belongs to an entry. The other keys hold the store's counters. */
    boolean isEntry(byte[] key) {
        return kind == Kind.KEY_VALUE || key.length > Long.BYTES;
    }

    /** The format of the values in the folder. Throws if this layout can neither read nor upgrade them. */
    ValueFormat formatIn(Path folder) throws IOException {
        String store = "Store " + folder.getFileName() + " in " + folder.getParent();
        if (!Files.exists(folder.resolve("CURRENT"))) {
            return format;
        }
        if (!Files.exists(folder.resolve(FILE))) {
            if (unrecorded == null) {
                throw new DamagedStoreException(
                        store + " was written by a version that did not record its value format. Start once with its"
                                + " previous builder before you add headers, or delete the folder.",
                        null);
            }
            return unrecorded;
        }
        String line = new String(Files.readAllBytes(folder.resolve(FILE)), StandardCharsets.UTF_8).strip();
        ValueFormat found = Arrays.stream(ValueFormat.values())
                .filter(candidate -> line(candidate).equals(line))
                .findFirst()
                .orElseThrow(() -> new DamagedStoreException(
                        store + " has the layout '" + line + "' and cannot be opened as '" + line(format)
                                + "'. Rename the store or delete the folder.",
                        null));
        if (!format.covers(found)) {
            throw new ProcessorStateException(store + " holds " + found.description + " values, but its builder and"
                    + " supplier ask for " + format.description + " ones. Downgrades would lose data. Go back to the"
                    + " previous builder, or call cleanUp() to restore the store from its changelog.");
        }
        return found;
    }

    private String line(ValueFormat values) {
        return HEADER + kind + " " + values;
    }

    /** Records this layout durably, unless the folder already does. */
    void recordIn(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        byte[] content = Utils.utf8(line(format) + "\n");
        if (!Files.exists(file) || !Arrays.equals(content, Files.readAllBytes(file))) {
            Path next = Files.write(folder.resolve(FILE + ".tmp"), content);
            Utils.flushFileIfExists(next);
            Utils.atomicMoveWithFallback(next, file);
        }
    }
}

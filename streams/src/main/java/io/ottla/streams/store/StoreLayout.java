package io.ottla.streams.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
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
    ValueFormat formatIn(Path folder) {
        if (!Files.exists(folder.resolve("CURRENT"))) {
            return format;
        }
        refuseDowngrade(folder);
        Optional<String> line = lineIn(folder);
        if (line.isPresent()) {
            return parse(line.get())
                    .orElseThrow(() -> new DamagedStoreException(
                            describe(folder) + " has the layout '" + line.get() + "' and cannot be opened as '"
                                    + line(format) + "'. Rename the store or delete the folder.",
                            null));
        }
        if (unrecorded == null) {
            throw new DamagedStoreException(
                    describe(folder) + " was written by a version that did not record its value format. Start once with"
                            + " its previous builder before you add headers, or delete the folder.",
                    null);
        }
        return unrecorded;
    }

    /** Throws if the folder records this kind of store with richer values. */
    void refuseDowngrade(Path folder) {
        ValueFormat found = lineIn(folder).flatMap(this::parse).orElse(format);
        if (!format.covers(found)) {
            throw new ProcessorStateException(describe(folder) + " holds " + found.description + " values, but its"
                    + " builder and supplier ask for " + format.description
                    + " ones. Downgrades would lose data. Go back"
                    + " to the previous builder, or call cleanUp() to restore the store from its changelog.");
        }
    }

    private static String describe(Path folder) {
        return "Store " + folder.getFileName() + " in " + folder.getParent();
    }

    static Optional<String> lineIn(Path folder) {
        try {
            return Optional.of(
                    Utils.utf8(Files.readAllBytes(folder.resolve(FILE))).strip());
        } catch (NoSuchFileException unrecordedLayout) {
            return Optional.empty();
        } catch (IOException e) {
            throw new ProcessorStateException("Cannot read " + folder.resolve(FILE) + ": " + e, e);
        }
    }

    /** Empty if the line is of another kind or version. */
    private Optional<ValueFormat> parse(String line) {
        return Arrays.stream(ValueFormat.values())
                .filter(candidate -> line(candidate).equals(line))
                .findFirst();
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

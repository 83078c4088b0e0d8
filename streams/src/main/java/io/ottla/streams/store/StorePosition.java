package io.ottla.streams.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.query.Position;
import org.jspecify.annotations.Nullable;

/** The input offsets that a store has seen (KIP-796). A store with files keeps them in its folder at each commit. */
final class StorePosition {
    private static final String FILE = "POSITION";

    /** Includes the updates in the cache. */
    final Position reached = Position.emptyPosition();
    /** Includes only the updates that have left the cache. A store without a cache does not keep it. */
    final Position published = Position.emptyPosition();

    private volatile Position committed = Position.emptyPosition();
    private Position saved = Position.emptyPosition();
    private @Nullable Path file;

    static void advance(Position position, @Nullable RecordContext record) {
        if (record != null && record.topic() != null && record.offset() >= 0) {
            position.withComponent(record.topic(), record.partition(), record.offset());
        }
    }

    /** Notes that all updates so far are committed. */
    void commit() {
        committed = reached.copy();
    }

    /** As of the last commit of a transactional store. */
    Position committed() {
        return committed;
    }

    /** Adds offsets whose updates are in the byte store. */
    void restore(Position known) {
        reached.merge(known);
        published.merge(known);
    }

    /** Continues from the position in this folder, and saves there from now on. */
    void keepIn(Path folder) {
        file = folder.resolve(FILE);
        try {
            if (Files.exists(file)) {
                saved = PositionFormat.decode(Files.readAllBytes(file));
                restore(saved);
            }
        } catch (IOException e) {
            throw new ProcessorStateException("Cannot read " + file + ": " + e, e);
        }
    }

    /** Call after the data is on disk. The file is not synced: an older position only makes bounded queries wait. */
    void save(Position stored) {
        if (file == null || stored.equals(saved)) {
            return;
        }
        try {
            Position now = stored.copy();
            Path next = Files.write(file.resolveSibling(FILE + ".tmp"), PositionFormat.encode(now));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            saved = now;
        } catch (IOException e) {
            throw new ProcessorStateException("Cannot write " + file + ": " + e, e);
        }
    }
}

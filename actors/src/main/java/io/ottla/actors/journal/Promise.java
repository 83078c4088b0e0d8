package io.ottla.actors.journal;

import io.ottla.actors.journal.state.WriterId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A voter's promise to reject entries from writers below this epoch (safety rules Q1, Q5).
 *
 * @param epoch the epoch
 * @param writerId the one writer it serves in this epoch
 * @param directoryId names the folder that remembers: a voter that forgot its promise is another voter
 */
record Promise(long epoch, UUID writerId, UUID directoryId) {

    /** The writer it was given to. */
    WriterId writer() {
        return new WriterId(epoch, writerId);
    }

    /** The promise in this file, if there is one. */
    static Optional<Promise> load(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            List<String> lines = Files.readAllLines(file, StandardCharsets.UTF_8);
            Promise promise = new Promise(
                    Long.parseLong(lines.get(0)), UUID.fromString(lines.get(1)), UUID.fromString(lines.get(2)));
            if (lines.size() > 3) {
                TextChecksum.require(promise.text(), lines.get(3));
            }
            return Optional.of(promise);
        } catch (AccessDeniedException denied) {
            throw new UncheckedIOException("cannot read the promise in " + file, denied);
        } catch (IOException | IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new JournalDamagedException(
                    "the promise in " + file + " is unreadable (" + e.getMessage() + "). " + QuorumFolder.REMEDY);
        }
    }

    private String text() {
        return epoch + "\n" + writerId + "\n" + directoryId + "\n";
    }

    /** Keeps the promise: on disk when this returns, the old one until then. */
    void save(Path file) {
        String text = text() + TextChecksum.of(text()) + "\n";
        try {
            DurableFile.replace(file, StandardCharsets.UTF_8.encode(text));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the promised epoch to " + file, e);
        }
    }
}

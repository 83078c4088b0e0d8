package io.ottla.storage.epoch;

import io.ottla.storage.checkpoint.CheckpointText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Io;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The file {@code leader-epoch-checkpoint} of a partition: lines of epoch and start offset. */
public final class LeaderEpochFile {
    public static final String NAME = "leader-epoch-checkpoint";

    private final Disk disk;
    private final Path file;

    public LeaderEpochFile(Disk disk, Path partitionDirectory) {
        this.disk = disk;
        this.file = partitionDirectory.resolve(NAME);
    }

    public Path path() {
        return file;
    }

    /** Replaces the file. With {@code forced} a power failure leaves the new or the old epochs, never an empty file. */
    public void write(LeaderEpochs epochs, boolean forced) throws IOException {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < epochs.size(); i++) {
            lines.add(epochs.epoch(i) + " " + epochs.start(i));
        }
        AtomicFile.replace(disk, file, StandardCharsets.UTF_8.encode(CheckpointText.format(lines)), forced);
    }

    /** Deletes the file, so that a recovery reads the epochs from the batches. */
    public void delete() throws IOException {
        disk.delete(file);
    }

    /** Empty when the file is missing or damaged, so that the epochs have to be read from the batches. */
    public Optional<LeaderEpochs> read() throws IOException {
        try {
            return CheckpointText.parse(Io.readFile(disk, file)).flatMap(LeaderEpochFile::parse);
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    private static Optional<LeaderEpochs> parse(List<String[]> entries) {
        LeaderEpochs epochs = LeaderEpochs.EMPTY;
        for (String[] entry : entries) {
            try {
                epochs = epochs.assign(Integer.parseInt(entry[0]), Long.parseLong(entry[1]));
            } catch (NumberFormatException | ArrayIndexOutOfBoundsException damaged) {
                return Optional.empty();
            }
        }
        return epochs.size() == entries.size() ? Optional.of(epochs) : Optional.empty();
    }
}

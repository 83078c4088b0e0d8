package io.ottla.server.folders;

import io.ottla.actors.journal.PrivateFiles;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.LogDirNames;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.common.Uuid;

/**
 * The file {@code meta.properties}, in Kafka's format. It names the cluster and node that own a data folder.
 *
 * @param clusterId the cluster
 * @param nodeId the node
 * @param directoryId the folder itself, drawn when it was formatted
 */
record MetaProperties(String clusterId, int nodeId, Uuid directoryId) {
    static final String FILE = LogDirNames.META_PROPERTIES;

    /** What a folder says of itself, if it was formatted. */
    static Optional<MetaProperties> load(Path folder) {
        Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            properties.load(reader);
            return Optional.of(new MetaProperties(
                    required(properties, "cluster.id"),
                    Integer.parseInt(required(properties, "node.id")),
                    Uuid.fromString(required(properties, "directory.id"))));
        } catch (IOException | IllegalArgumentException e) {
            throw StartFailure.failed(
                    "cannot read " + file + " (" + e.getMessage() + "): restore it from a backup, or choose an empty"
                            + " folder with --data. For a log directory, correct the line, or empty the directory and"
                            + " name it with --replaced-log-dir. If its disk has failed, unmount it",
                    e);
        }
    }

    /**
     * Formats a folder, made if it is not there; on disk when this returns. A file that had its name without its bytes after a power failure would
     * keep the node from starting.
     */
    void save(Path folder) {
        Path next = folder.resolve(FILE + ".next");
        Properties properties = new Properties();
        properties.setProperty("version", "1");
        properties.setProperty("cluster.id", clusterId);
        properties.setProperty("node.id", String.valueOf(nodeId));
        properties.setProperty("directory.id", directoryId.toString());
        try {
            PrivateFiles.createFolder(folder);
            try (Writer writer = Files.newBufferedWriter(next, StandardCharsets.UTF_8)) {
                properties.store(writer, null);
            }
            force(next, StandardOpenOption.WRITE);
            Files.move(next, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
            force(folder, StandardOpenOption.READ);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot format the data folder " + folder, e);
        }
    }

    private static void force(Path path, OpenOption access) throws IOException {
        try (FileChannel channel = FileChannel.open(path, access)) {
            channel.force(true);
        }
    }

    private static String required(Properties properties, String name) {
        String value = properties.getProperty(name);
        if (value == null || value.isBlank()) {
            throw new IllegalArgumentException(name + " is missing");
        }
        return value.strip();
    }
}

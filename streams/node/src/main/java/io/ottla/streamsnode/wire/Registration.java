package io.ottla.streamsnode.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.web.Json;
import io.ottla.web.peer.NodeKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a node the loopback port of an application process, and the secret for signing requests to it. It is a file in
 * the node's data folder that only its owner can read, so no client of the cluster can read or forge one.
 */
public record Registration(long pid, int port, String secret) {
    private static final Logger LOG = LoggerFactory.getLogger(Registration.class);
    private static final String FOLDER = "streams";
    private static final String SUFFIX = ".json";
    private static final int MAX_PROCESSES = 256;

    public static String newSecret() {
        return UUID.randomUUID() + "-" + UUID.randomUUID();
    }

    public static NodeKey keyOf(String secret) {
        return NodeKey.of(secret.getBytes(UTF_8));
    }

    public static Path folder(Path dataDirectory) {
        return dataDirectory.resolve(FOLDER);
    }

    /** Returns the file, which the process closes when it ends. */
    public LockedFile write(Path dataDirectory) throws IOException {
        return new LockedFile(
                folder(dataDirectory), port + SUFFIX, Json.mapper().writeValueAsBytes(this));
    }

    /** The processes beside a node. Deletes the files of killed ones. */
    public static List<Registration> readAll(Path dataDirectory) {
        try (Stream<Path> files = Files.list(folder(dataDirectory))) {
            return files.filter(file -> file.toString().endsWith(SUFFIX))
                    .flatMap(file -> read(file).stream())
                    .limit(MAX_PROCESSES)
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<Registration> read(Path file) {
        try {
            if (!LockedFile.isAbandoned(file)) {
                return Optional.of(Json.mapper().readValue(Files.readAllBytes(file), Registration.class));
            }
            Files.delete(file);
        } catch (NoSuchFileException e) {
            LOG.debug("The process of {} has just ended", file);
        } catch (IOException e) {
            // A parser's message could quote the secret.
            LOG.warn(
                    "Cannot read {} ({}); delete it and run the application as the node's user",
                    file,
                    e.getClass().getSimpleName());
        }
        return Optional.empty();
    }

    @Override
    public String toString() {
        return "process " + pid;
    }
}

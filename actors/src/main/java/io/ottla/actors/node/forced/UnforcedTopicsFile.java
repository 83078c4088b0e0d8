package io.ottla.actors.node.forced;

import io.ottla.actors.controller.Controller.ForcedLogs;
import io.ottla.actors.journal.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file of {@link UnforcedTopics}, beside the node's journal. An empty file lists all topics.
 *
 * <pre>
 * 2f0e61c4                                  the CRC32C of the other lines
 * 6e1f3c52-8d0b-4a57-9f3e-0c1d2b3a4f5e      the incarnation of the process that wrote the file
 * 5L6g3nShT-eMCtK--X86sw                    one line for each topic's id
 * </pre>
 */
public final class UnforcedTopicsFile {
    private static final Logger log = LoggerFactory.getLogger(UnforcedTopicsFile.class);
    private static final String FILE = "unforced-topics";

    private final Optional<Path> file;
    private final Executor writer;
    private final Optional<ForcedLogs> atStart;

    /** Whether the last write has failed. Confined to the writer's thread. */
    private boolean failing;

    /** Reads the file in this folder. A node without a folder keeps none. */
    public UnforcedTopicsFile(Optional<Path> folder, Executor writer) {
        this.file = folder.map(path -> path.resolve(FILE));
        this.writer = writer;
        this.atStart = file.filter(Files::exists).flatMap(UnforcedTopicsFile::read);
    }

    /** What the last process that wrote the file has forced; empty if nothing is known to be. */
    public Optional<ForcedLogs> atStart() {
        return atStart;
    }

    /** Replaces the file, and completes when the disk has it. */
    public CompletionStage<@Nullable Void> write(UUID incarnation, UnforcedTopics.Listed list) {
        String text = list.topics().map(topics -> format(incarnation, topics)).orElse("");
        return CompletableFuture.runAsync(() -> file.ifPresent(path -> replace(path, text)), writer);
    }

    private void replace(Path file, String text) {
        try {
            DurableFile.replace(file, StandardCharsets.UTF_8.encode(text));
            failing = false;
        } catch (IOException failure) {
            if (!failing) {
                log.warn(
                        "cannot write {}; topics that stop being durable stay durable here until it is written",
                        file,
                        failure);
            }
            failing = true;
            throw new UncheckedIOException("cannot write " + file, failure);
        }
    }

    private static String format(UUID incarnation, Set<Uuid> topics) {
        String body = topics.stream().map(id -> id + "\n").collect(Collectors.joining("", incarnation + "\n", ""));
        return checksum(body) + "\n" + body;
    }

    private static Optional<ForcedLogs> read(Path file) {
        try {
            String text = Files.readString(file);
            if (text.isEmpty()) {
                return Optional.empty();
            }
            String body = text.substring(text.indexOf('\n') + 1);
            if (!text.equals(checksum(body) + "\n" + body)) {
                throw new IOException("its checksum is wrong");
            }
            List<String> lines = body.lines().toList();
            return Optional.of(new ForcedLogs(
                    UUID.fromString(lines.get(0)),
                    lines.stream().skip(1).map(Uuid::fromString).toList()));
        } catch (IOException damaged) {
            log.warn(
                    "cannot read {}; if this node has crashed, all its logs count as possibly shortened",
                    file,
                    damaged);
            return Optional.empty();
        }
    }

    private static String checksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(StandardCharsets.UTF_8.encode(text));
        return "%08x".formatted(crc.getValue());
    }
}

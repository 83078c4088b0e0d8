package io.ottla.multinode.flow;

import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** What a power failure does to a log. */
final class LogCut {
    private LogCut() {}

    /** By default a node's write-ahead log would give the records back. */
    static NodeSettings withoutFsync(NodeSettings settings) {
        return settings.with("log.flush.interval.messages", String.valueOf(Long.MAX_VALUE));
    }

    /** Kills a node {@link #withoutFsync}, keeps this part of the partition's newest segment, and leaves the node down. */
    static void killAndCut(OttlaProcess node, TopicPartition partition, double kept) {
        node.kill9();
        try (Stream<Path> files = Files.list(node.folderOf(partition).orElseThrow())) {
            Path segment = files.filter(file -> file.toString().endsWith(".log"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                channel.truncate((long) (channel.size() * kept));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.ottla.multinode.flow;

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

    /** Kills the node, keeps this part of the partition's newest segment, and leaves the node down. */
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

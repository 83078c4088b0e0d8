package io.ottla.storage;

import java.nio.file.Path;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * How a log is to be opened.
 *
 * @param partition its name
 * @param topicId its topic
 * @param directory its folder, which exists
 * @param recoveryPoint everything below it was flushed
 * @param startOffset log start offset of the last checkpoint
 * @param highWatermark high watermark of the last checkpoint
 * @param clean whether the log was closed cleanly and not changed since
 * @param salvages whether recovery truncates a segment at bytes that cannot be read, instead of failing
 */
public record LogOpening(
        TopicPartition partition,
        Uuid topicId,
        Path directory,
        long recoveryPoint,
        long startOffset,
        long highWatermark,
        boolean clean,
        boolean salvages) {}

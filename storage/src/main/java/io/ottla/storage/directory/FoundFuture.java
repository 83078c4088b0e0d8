package io.ottla.storage.directory;

import java.nio.file.Path;
import org.apache.kafka.common.Uuid;

/**
 * An unfinished copy of a moving log, found when its log directory is opened.
 *
 * @param topicId the topic it belongs to
 * @param partition the partition's number
 * @param path its folder
 */
public record FoundFuture(Uuid topicId, int partition, Path path) {}

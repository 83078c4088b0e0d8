package io.ottla.storage.directory;

import java.nio.file.Path;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * A partition's folder found when its log directory was opened.
 *
 * @param partition the partition in the folder's name
 * @param topicId the topic it belongs to, which may meanwhile have been deleted or recreated
 * @param path the folder
 */
public record FoundLog(TopicPartition partition, Uuid topicId, Path path) {}

package io.ottla.http.rest.stream;

import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;

/**
 * Which records a stream wants.
 *
 * @param key only the records with this key, if given
 * @param followedTopic the topic whose new partitions the stream reads too, if any
 */
record Selection(IsolationLevel isolation, Optional<byte[]> key, Optional<String> followedTopic) {}

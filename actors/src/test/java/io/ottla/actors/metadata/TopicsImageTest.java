package io.ottla.actors.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class TopicsImageTest {
    @Test
    void periodsCollideWithUnderscoresUntilTheTopicIsDeleted() {
        TopicImage topic = new TopicImage("a.b_c", new Uuid(7, 7), List.of(), 1, Optional.empty());
        TopicsImage topics = TopicsImage.EMPTY.with(topic).with(topic.withReplicationFactor(3));

        assertThat(topics.collidingName("a_b.c")).contains("a.b_c");
        assertThat(topics.collidingName("a-b.c")).isEmpty();
        assertThat(topics.without(topic).collidingName("a_b.c")).isEmpty();
    }
}

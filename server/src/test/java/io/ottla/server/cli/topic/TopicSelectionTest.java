package io.ottla.server.cli.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.server.cli.command.UsageError;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopicSelectionTest {
    @Test
    void readsTopicsWithAndWithoutPartitions() {
        assertThat(TopicSelection.parse("--topic", "t")).isEqualTo(new TopicSelection("t", List.of()));
        assertThat(TopicSelection.parse("--topic", "t:2,0,2")).isEqualTo(new TopicSelection("t", List.of(0, 2)));
        assertThatThrownBy(() -> TopicSelection.parse("--topic", "t:-1")).isInstanceOf(UsageError.class);
    }
}

package io.ottla.mirror.flow.progress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class PartitionProgressTest {
    @Test
    void expectsACommitMarkerOnlyBehindATransaction() {
        for (boolean transactional : new boolean[] {true, false}) {
            PartitionProgress stored =
                    new PartitionProgress(9, 0, new TopicIds("a", "b"), "c", new CopyEnd(20, transactional), false);

            assertThat(PartitionProgress.parse(stored.value()).at(12, 24).copy().next())
                    .isEqualTo(transactional ? 26 : 25);
        }
    }

    @Test
    void keepsTheEpochUnlessATopicWasRecreated() {
        TopicIds ids = new TopicIds("original", "copy");
        PartitionProgress progress = PartitionProgress.parse(new PartitionProgress(999, 4, ids, "c").value());
        assertThat(progress.resume(ids, 0, 2000))
                .isEqualTo(new PartitionProgress.Resume(1000, Optional.of(4), Optional.empty()));
        assertThat(progress.resume(ids, 0, 990).offset()).isEqualTo(990);
        assertThat(progress.resume(new TopicIds("new", "copy"), 0, 2000).epoch())
                .isEmpty();
        assertThat(progress.resume(new TopicIds("original", "new"), 0, 2000).offset())
                .isZero();
    }

    @Test
    void usesMirrorMakersRecords() {
        assertThat(PartitionProgress.key("S", new TopicPartition("t", 0)))
                .isEqualTo("[\"MirrorSourceConnector\",{\"cluster\":\"S\",\"partition\":0,\"topic\":\"t\"}]");
        assertThat(PartitionProgress.parse("{\"offset\":464}".getBytes(UTF_8)).resume(new TopicIds("id", ""), 0, 465))
                .isEqualTo(new PartitionProgress.Resume(465, Optional.empty()));
    }

    @Test
    void reportsRecreatedTopicsAndGaps() {
        PartitionProgress progress =
                PartitionProgress.parse(new PartitionProgress(9, -1, new TopicIds("old", ""), "c").value());
        assertThat(progress.resume(new TopicIds("new", ""), 0, 50).offset()).isZero();
        assertThat(progress.resume(new TopicIds("", ""), 0, 5).offset()).isZero();
        assertThat(progress.resume(new TopicIds("", ""), 0, 50).offset()).isEqualTo(10);
        assertThat(progress.resume(new TopicIds("old", ""), 20, 50).warning().orElseThrow())
                .contains("10 to 19");
    }
}

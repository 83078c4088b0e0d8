package io.ottla.streams.runtime.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.streams.processor.TaskId;
import org.junit.jupiter.api.Test;

/** The texts are those that release 0.4.0 writes and reads. */
class GroupTextTest {
    private static final String JOIN =
            "1\np\nhost:1\n0:[a, b] 1:[]c.*\nfalse\n1_0\n0_1=7\nprint\nlife\nzone=eu+west%3D1%0A\nCHECKED";
    private static final String ANSWER =
            "1\nNONE\n\n0_1\n1_0\n\na=2\nhost:1=0_1\nhost:1=1_0\ntrue\nprint\n\n" + Answer.NEVER;

    @Test
    void aJoinKeepsItsText() {
        Join join = Join.decode(bytes(JOIN));

        assertThat(join.offsets()).isEqualTo(Map.of(new TaskId(0, 1), 7L));
        assertThat(join.tags()).isEqualTo(Map.of("zone", "eu west=1\n"));
        assertThat(join.standing()).isEqualTo(Join.Standing.CHECKED);
        assertThat(text(join.encode())).isEqualTo(JOIN);
    }

    @Test
    void aJoinOfAnOlderReleaseIsRefusedWithTheRemedy() {
        assertThatThrownBy(() -> Join.decode(bytes(JOIN.replace("\nCHECKED", ""))))
                .hasMessageContaining("stop all instances");
    }

    @Test
    void anAnswerKeepsItsText() {
        Answer answer = Answer.decode(bytes(ANSWER));

        assertThat(answer.share().active()).containsExactly(new TaskId(0, 1));
        assertThat(answer.followUpMs()).isEqualTo(Answer.NEVER);
        assertThat(text(answer.encode())).isEqualTo(ANSWER);
    }

    @Test
    void versionsAgreeOnTheSubtopologiesThatReadTheSame() {
        Inputs old = new Inputs("0:[a] 1:[app-r] 2:[]x[0-9] y");
        assertThat(old.commonParts(new Inputs("0:[a, b] 1:[app-r] 2:[]x[0-9] y 3:[c]"), "app"))
                .containsExactlyInAnyOrder(1, 2);
        assertThat(old.commonParts(new Inputs("0:[c] 1:[a]"), "app")).isEmpty();
        assertThat(new Inputs("0:[a] 1:[app-1-repartition]")
                        .commonParts(new Inputs("0:[a] 1:[app-2-repartition]"), "app"))
                .isEmpty();
        assertThat(new Inputs("0:[a]").related(new Inputs("0:[c] 1:[a, b]"))).isTrue();
        assertThat(new Inputs("0:[a]").related(new Inputs("0:[b]"))).isFalse();
    }

    @Test
    void aLeaderFindsTheSubtopologyOfATopicInAnotherVersion() {
        Inputs other = new Inputs("0:[]x[0-9]|y.* 1:[a, x1] 2:[b](");
        assertThat(Stream.of("a", "x1", "x2", "yes", "b", "c")
                        .map(topic -> other.partOf(topic).orElse(-1)))
                .containsExactly(1, 1, 0, 0, 2, -1);
        assertThat(other.topics()).containsExactlyInAnyOrder("a", "x1", "b");
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes).toString();
    }
}

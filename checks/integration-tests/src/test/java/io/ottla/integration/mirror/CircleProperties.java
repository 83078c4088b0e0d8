package io.ottla.integration.mirror;

import static io.ottla.integration.mirror.Side.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A link copies east to west, and a flow copies west to east under the same names. The flow must leave the link's originals alone. */
@Tag("system")
@Tag("part:mirror")
class CircleProperties {
    private static final String NAME = "circle";
    private static final String OWN = "circle-own";
    private static final int SEEDS = 16;
    private static final List<String> SETTINGS =
            List.of("retention.ms", "retention.bytes", "max.message.bytes", "delete.retention.ms", "segment.ms");

    @Test
    void noSettingAndNoRecordOfAMirrorReachesItsOriginal() {
        try (Side east = new Side();
                Side west = new Side()) {
            west.link(NAME, east);
            List<Original> originals = IntStream.range(0, SEEDS)
                    .mapToObj(seed -> new Original(seed, east))
                    .toList();
            originals.forEach(original -> original.driftFrom(west));
            west.create(OWN, "b");

            try (RunningFlow flow = new RunningFlow(
                    NAME,
                    west,
                    east,
                    "replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
                    "sync.topic.configs.interval.seconds=1")) {
                originals.forEach(original -> flow.awaitProblem("circle of " + original.topic, "a link mirrors it"));
                // The second value shows that a whole round of settings has ended.
                for (String retention : List.of("7000000", "8000000")) {
                    west.configure(OWN, "retention.ms", retention);
                    soon(() -> assertThat(east.setting(OWN, "retention.ms")).isEqualTo(retention));
                }
            }
            originals.forEach(Original::assertUnchanged);
        }
    }

    /** A topic whose owner changes settings before and after its mirror is made. The mirror may be paused. */
    private static final class Original {
        private final String topic;
        private final Side side;
        private final Random random;
        private final Map<String, String> chosen = new HashMap<>();

        Original(int seed, Side side) {
            this.side = side;
            topic = NAME + "-" + seed;
            random = new Random(seed * 1_000_003L);
            side.create(topic, "a");
            SETTINGS.forEach(name -> chosen.put(name, side.setting(topic, name)));
            changeSome();
        }

        void driftFrom(Side mirrors) {
            mirrors.awaitRecords(topic, "0:a");
            if (random.nextInt(3) > 0) {
                mirrors.actOn(NAME, topic, "pause");
            }
            changeSome();
        }

        private void changeSome() {
            for (String name : SETTINGS) {
                if (random.nextInt(3) == 0) {
                    chosen.put(name, String.valueOf(10_000_000 + random.nextInt(1_000_000)));
                    side.configure(topic, name, chosen.get(name));
                }
            }
        }

        void assertUnchanged() {
            chosen.forEach((name, value) -> assertThat(side.setting(topic, name))
                    .as("%s of %s", name, topic)
                    .isEqualTo(value));
            side.awaitRecords(topic, "0:a");
        }
    }
}

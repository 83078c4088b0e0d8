package io.ottla.http.rest.stream.position;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.web.endpoint.HttpError;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PositionTest {
    private static final Optional<Position.Topic> ORDERS =
            Optional.of(Position.Topic.of("orders", Uuid.fromString("q1Zb0bKpT9iWmRr4Yc2xAg")));

    @Test
    void everyPositionIsReadAsItWasWritten() {
        PositionWriter writer = new PositionWriter();
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            Optional<Position.Topic> topic = random.nextInt(4) == 0 ? Optional.empty() : ORDERS;
            Position position = Position.of(topic, Map.of());
            Map<Integer, Long> offsets = new HashMap<>();
            int shift = 1 + random.nextInt(63);
            for (int changes = 1 + random.nextInt(60); changes > 0; changes--) {
                int partition = random.nextInt(random.nextInt(8) == 0 ? 99_000 : 20);
                offsets.put(partition, random.nextLong() >>> shift);
                position.set(partition, offsets.get(partition));
                position.setEpoch(partition, topic.isPresent() ? random.nextInt(5_000) - 1 : Position.NO_EPOCH);
            }
            position.setWholeAt(topic.isPresent() ? random.nextLong(1L << 33) : 0);

            Position read = PositionReader.parse(writer.text(position));

            assertThat(offsetsOf(read)).as("seed %d", seed).isEqualTo(offsets);
            assertThat(offsets.keySet()).allMatch(partition -> read.epoch(partition) == position.epoch(partition));
            assertThat(read.wholeAtSeconds()).isEqualTo(position.wholeAtSeconds());
            assertThat(read.topic()).isEqualTo(topic);
        }
    }

    @Test
    void aThousandPartitionsTakeLessThanSixKilobytes() {
        Random random = new Random(1);
        Map<Integer, Long> offsets = IntStream.range(0, 1_000)
                .boxed()
                .collect(Collectors.toMap(
                        partition -> partition, partition -> 7_000_000_000_000L + random.nextLong(34_000_000_000L)));

        Position position = Position.of(ORDERS, offsets);
        offsets.keySet().forEach(partition -> position.setEpoch(partition, random.nextInt(1_000)));
        position.setWholeAt(1_800_000_000);

        assertThat(position.toString()).hasSizeLessThan(6_000).matches("[\\w.-]+");
    }

    /** Clients store positions, so later versions must read this text. */
    @Test
    void theFormatStays() {
        assertThat(Position.of(ORDERS, Map.of(0, 15L, 1, 20L, 5, 17L)))
                .hasToString("q1Zb0bKpT9iWmRr4Yc2xAg.mGSCgAoLBieGKgAAA");
        assertThat(Position.of(Optional.empty(), Map.of(0, 15L, 1, 20L))).hasToString("0:15,1:20");
    }

    @Test
    void aPositionThatIsCutShortOrHasATailIsRefused() {
        String text = Position.of(ORDERS, Map.of(0, 15L, 1, 2_000L, 2, 17L)).toString();

        IntStream.range(0, text.length()).forEach(length -> assertRefused(text.substring(0, length)));
        assertRefused(text + "A");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "0:", "0:-1", "a:1", "0:1,", "q1Zb0bKpT9iWmRr4Yc2xAg.AAA_____________", "x.y", "."})
    void whatIsNoPositionIsRefused(String text) {
        assertRefused(text);
    }

    private static void assertRefused(String text) {
        assertThatThrownBy(() -> PositionReader.parse(text), "%s", text)
                .isInstanceOfSatisfying(
                        HttpError.class, error -> assertThat(error.status()).isEqualTo(400));
    }

    private static Map<Integer, Long> offsetsOf(Position position) {
        return IntStream.range(0, position.size())
                .boxed()
                .collect(Collectors.toMap(position::partitionAt, position::offsetAt));
    }
}

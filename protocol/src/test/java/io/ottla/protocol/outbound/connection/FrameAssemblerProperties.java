package io.ottla.protocol.outbound.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.util.ByteString;
import io.ottla.protocol.Sizes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FrameAssemblerProperties {
    private static final int MEMORY = 4 * 1024 * 1024;
    private static final int SEEDS = 10;

    static LongStream seeds() {
        return LongStream.range(0, SEEDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void putsResponsesTogetherHoweverTheyArrive(long seed) {
        Random random = new Random(seed);
        List<byte[]> sent = new ArrayList<>();
        ByteString stream = ByteString.emptyByteString();
        List<Integer> sizes =
                new ArrayList<>(Sizes.RESPONSES.ofSeed(seed, SEEDS).boxed().toList());
        while (sizes.size() < 20) {
            sizes.add(5 + random.nextInt(random.nextBoolean() ? 10 : 200_000));
        }
        Collections.shuffle(sizes, random);
        for (int i = 0; i < sizes.size(); i++) {
            byte[] body = new byte[sizes.get(i)];
            random.nextBytes(body);
            ByteBuffer.wrap(body).putInt(i);
            sent.add(body);
            stream = stream.concat(ByteString.fromArray(
                            ByteBuffer.allocate(4).putInt(body.length).array()))
                    .concat(ByteString.fromArray(body));
        }
        List<byte[]> got = new ArrayList<>();
        FrameAssembler frames = new FrameAssembler(new FrameBuffers(MEMORY), id -> id == got.size(), frame -> {
            byte[] body = new byte[frame.buffer().remaining()];
            frame.buffer().get(body);
            got.add(body);
        });

        FrameCounter counter = new FrameCounter();
        while (!stream.isEmpty()) {
            int chunk = Math.min(stream.length(), 1 + random.nextInt(random.nextBoolean() ? 5 : 100_000));
            frames.feed(stream.take(chunk));
            counter.count(stream.take(chunk));
            assertThat(counter.completeFrames()).isEqualTo(got.size());
            stream = stream.drop(chunk);
        }

        assertThat(got).as("seed %d", seed).hasSize(sent.size());
        for (int i = 0; i < sent.size(); i++) {
            assertThat(Arrays.equals(got.get(i), sent.get(i)))
                    .as("seed %d: response %d", seed, i)
                    .isTrue();
        }
    }

    @Test
    void memoryThatIsStillReadInIsNotUsedForTheNextResponse() {
        FrameBuffers buffers = new FrameBuffers(MEMORY);
        Frame first = buffers.take(10, this);
        first.retain();
        first.release();

        Frame second = buffers.take(10, this);
        first.release();
        Frame third = buffers.take(10, this);

        assertThat(second.buffer()).isNotSameAs(first.buffer());
        assertThat(third.buffer()).isSameAs(first.buffer());
    }

    @Test
    void responsesTogetherHoldNoMoreThanTheyMay() {
        FrameBuffers buffers = new FrameBuffers(MEMORY);
        Frame first = buffers.take(MEMORY / 2, this);
        Frame second = buffers.take(MEMORY / 2, this);

        assertThat(buffers.take(10, "waits")).isNull();
        first.release();
        assertThat(buffers.take(10, "came later")).isNull();
        assertThat(buffers.take(10, "waits")).isNotNull();
        assertThat(buffers.take(10, "came later")).isNotNull();
        second.release();
    }

    /** A batch can be as large as a producer may send it. */
    @Test
    void aResponseLargerThanAllIsTakenInAlone() {
        FrameBuffers buffers = new FrameBuffers(MEMORY);

        assertThat(buffers.take(3 * MEMORY, this)).isNotNull();
    }

    @Test
    void givesTheMemoryOfACutResponseBack() {
        FrameBuffers buffers = new FrameBuffers(MEMORY);
        FrameAssembler frames = new FrameAssembler(buffers, id -> true, frame -> {});
        frames.feed(ByteString.fromArray(
                ByteBuffer.allocate(9).putInt(1_000).putInt(1).array()));
        assertThat(buffers.usedBytes()).isPositive();

        frames.close();

        assertThat(buffers.usedBytes()).isZero();
    }

    @Test
    void refusesWhatIsNoResponseBeforeItTakesMemoryForIt() {
        FrameBuffers buffers = new FrameBuffers(MEMORY);
        FrameAssembler frames = new FrameAssembler(buffers, id -> id == 1, frame -> {});

        assertThatThrownBy(() -> frames.feed(ByteString.fromString("HTTP/1.1 400 Bad Request")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no Kafka protocol");
        assertThat(buffers.usedBytes()).isZero();
    }

    @Test
    void waitersAreWokenInTurnWhenMemoryIsReleased() {
        FrameBuffers buffers = new FrameBuffers(MEMORY);
        Frame all = buffers.take(MEMORY, this);
        List<String> woken = new ArrayList<>();
        for (String waiter : List.of("first", "second")) {
            assertThat(buffers.take(10, waiter)).isNull();
            buffers.onTurn(waiter, () -> woken.add(waiter));
        }

        all.release();
        assertThat(woken).containsExactly("first");
        assertThat(buffers.take(10, "first")).isNotNull();
        assertThat(woken).containsExactly("first", "second");
    }
}

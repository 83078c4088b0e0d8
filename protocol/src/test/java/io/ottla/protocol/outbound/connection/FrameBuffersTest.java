package io.ottla.protocol.outbound.connection;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Buffers that are allocated on another thread than the stream's. */
class FrameBuffersTest {
    private static final String FIRST = "first";
    private static final String SECOND = "second";

    private final Deque<Runnable> allocations = new ArrayDeque<>();
    private final FrameBuffers buffers = new FrameBuffers(1_000_000, allocations::add);
    private final List<String> woken = new ArrayList<>();

    @Test
    void aStreamIsWokenForItsNewBufferAndReusesItAtOnce() {
        assertThat(buffers.take(100, FIRST)).isNull();
        assertThat(buffers.take(100, FIRST)).isNull();
        buffers.onTurn(FIRST, () -> woken.add(FIRST));
        assertThat(woken).isEmpty();

        allocations.remove().run();

        assertThat(woken).containsExactly(FIRST);
        requireNonNull(buffers.take(100, FIRST)).release();
        assertThat(buffers.take(200, SECOND)).isNotNull();
        assertThat(allocations).isEmpty();
    }

    @Test
    void anAllocationThatEndsBeforeTheStreamWaitsWakesItToo() {
        assertThat(buffers.take(100, FIRST)).isNull();
        allocations.remove().run();

        buffers.onTurn(FIRST, () -> woken.add(FIRST));

        assertThat(woken).containsExactly(FIRST);
    }

    @Test
    void theNextStreamDoesNotGetTheSmallerBufferOfOneThatLeft() {
        assertThat(buffers.take(100, FIRST)).isNull();
        assertThat(buffers.take(500_000, SECOND)).isNull();
        buffers.leave(FIRST);
        allocations.remove().run();

        assertThat(buffers.take(500_000, SECOND)).isNull();
        allocations.remove().run();

        assertThat(requireNonNull(buffers.take(500_000, SECOND)).buffer().remaining())
                .isEqualTo(500_000);
    }
}

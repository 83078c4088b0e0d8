package io.ottla.protocol.net.frames;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ottla.protocol.Sizes;
import io.ottla.protocol.net.memory.RequestMemory;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Frames of each of {@link Sizes#LOGINS}, however their bytes arrive. */
class LoginFramesProperties {
    private final RequestMemory memory = new RequestMemory(1 << 20);

    static IntStream sizes() {
        return Sizes.LOGINS.all();
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void holdsSharedMemoryOnlyForWhatExceedsTheFreeBytes(int length) throws BadFrameException {
        Random random = new Random(length);
        byte[] sent = new byte[length];
        random.nextBytes(sent);
        ByteBuf in = Unpooled.buffer().writeInt(length).writeBytes(sent);
        LoginFrames frames = new LoginFrames(memory, length);

        RequestFrame frame = null;
        while (in.isReadable()) {
            assertThat(frame).isNull();
            frame = frames.next(
                    in.readSlice(Math.min(in.readableBytes(), 1 + random.nextInt(random.nextBoolean() ? 3 : 3_000))));
        }

        assertThat(frame.bytes()).isEqualTo(ByteBuffer.wrap(sent));
        assertThat(memory.heldBytes()).isEqualTo(Math.max(0, Integer.BYTES + length - LoginFrames.FREE_BYTES));
        frame.release();
        assertThat(memory.heldBytes()).isZero();
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void takesOnlyFreeFramesWhenTheSharedMemoryIsUsedUp(int length) throws BadFrameException {
        memory.hold(1 << 20);
        LoginFrames frames = new LoginFrames(memory, length);
        ByteBuf in = Unpooled.buffer().writeInt(length).writeZero(length);

        if (Integer.BYTES + length <= LoginFrames.FREE_BYTES) {
            assertThat(frames.next(in).length()).isEqualTo(length);
        } else {
            assertThatThrownBy(() -> frames.next(in)).hasMessageContaining("too many large logins");
        }
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void refusesOneByteMoreThanIsAllowed(int maxBytes) {
        assertThatThrownBy(() -> new LoginFrames(memory, maxBytes).next(Unpooled.copyInt(maxBytes + 1)))
                .hasMessageContaining("sasl.server.max.receive.size");
    }
}

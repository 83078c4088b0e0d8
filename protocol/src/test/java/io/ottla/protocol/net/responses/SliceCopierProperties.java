package io.ottla.protocol.net.responses;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ottla.protocol.Sizes;
import io.ottla.protocol.net.LogSlices;
import io.ottla.protocol.net.memory.RequestMemory;
import io.ottla.storage.LogSlice;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Slices of each of {@link Sizes#SLICES} arrive whole and in order, in chunks of either size. */
class SliceCopierProperties {
    @TempDir
    Path folder;

    static IntStream sizes() {
        return Sizes.SLICES.all();
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void sendsInLargeChunks(int bytes) {
        sendTwoSlices(bytes, new RequestMemory(Long.MAX_VALUE), SliceCopier.CHUNK_BYTES);
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void sendsInSmallChunksWhileMemoryIsExhausted(int bytes) {
        sendTwoSlices(bytes, new RequestMemory(0), SliceCopier.SMALL_CHUNK_BYTES);
    }

    private void sendTwoSlices(int bytes, RequestMemory memory, int chunkBytes) {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.pipeline().addLast(new SliceCopier(channel, memory));
        try (LogSlices log = new LogSlices(folder)) {
            ByteBuf expected = Unpooled.buffer();
            for (int i = 0; i < 2; i++) {
                LogSlice slice = log.sliceOfLength(bytes);
                expected.writeBytes(LogSlices.bytesOf(slice)).writeInt(i);
                channel.write(new SliceRegion(slice));
                channel.write(Unpooled.copyInt(i));
            }
            channel.flush();
            channel.runPendingTasks();

            ByteBuf sent = Unpooled.buffer();
            for (Object part : channel.outboundMessages()) {
                assertThat(((ByteBuf) part).readableBytes()).isBetween(1, chunkBytes);
                sent.writeBytes((ByteBuf) part);
            }
            assertThat(sent.nioBuffer()).isEqualTo(expected.nioBuffer());
            assertThat(memory.heldBytes()).isZero();
        } finally {
            channel.finishAndReleaseAll();
        }
    }
}

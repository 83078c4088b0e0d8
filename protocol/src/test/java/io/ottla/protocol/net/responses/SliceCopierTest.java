package io.ottla.protocol.net.responses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ottla.protocol.net.ConnectionFixture;
import io.ottla.protocol.net.LogSlices;
import io.ottla.protocol.net.memory.RequestMemory;
import io.ottla.storage.LogSlice;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SliceCopierTest {
    private final ConnectionFixture.SlowChannel channel = new ConnectionFixture.SlowChannel();
    private final RequestMemory memory = new RequestMemory(1_000_000);
    private LogSlices log;
    private SliceRegion region;
    private ByteBuffer records;

    @BeforeEach
    void takeALargeSlice(@TempDir Path folder) {
        channel.pipeline().addLast(new SliceCopier(channel, memory));
        log = new LogSlices(folder);
        LogSlice slice = log.slice(500_000);
        records = LogSlices.bytesOf(slice);
        region = new SliceRegion(slice);
    }

    @AfterEach
    void releasesEverything() {
        channel.finishAndReleaseAll();
        assertThat(region.refCnt()).isZero();
        assertThat(memory.heldBytes()).isZero();
        log.close();
    }

    @Test
    void sendsTheSliceBeforeWhatFollowsIt() {
        sendSliceAndTrailer();

        ByteBuf sent = Unpooled.buffer();
        channel.outboundMessages().forEach(part -> sent.writeBytes((ByteBuf) part));
        assertThat(sent.readSlice(records.remaining()).nioBuffer()).isEqualTo(records);
        assertThat(sent.readInt()).isEqualTo(7);
    }

    @Test
    void holdsOneChunkForAClientThatDoesNotRead() {
        channel.takes = 0;
        sendSliceAndTrailer();
        assertThat(memory.heldBytes()).isEqualTo(SliceCopier.CHUNK_BYTES);
    }

    @Test
    void closesIfTheLogWasTruncated() {
        log.cut();
        sendSliceAndTrailer();

        assertThatThrownBy(channel::checkException).hasMessageContaining("segment 0");
        assertThat(channel.isOpen()).isFalse();
        assertThat(channel.outboundMessages()).isEmpty();
    }

    private void sendSliceAndTrailer() {
        channel.write(region);
        channel.writeAndFlush(Unpooled.copyInt(7));
        channel.runPendingTasks();
    }
}

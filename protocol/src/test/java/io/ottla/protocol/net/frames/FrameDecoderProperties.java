package io.ottla.protocol.net.frames;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.ottla.protocol.Sizes;
import io.ottla.protocol.net.memory.RequestBudgets;
import io.ottla.protocol.net.memory.RequestMemory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FrameDecoderProperties {
    private static final int MAX_FRAME_BYTES = 200_000;
    private static final int SEEDS = 200;
    private static final Sizes SHORT_REQUESTS = Sizes.REQUESTS.between(0, MAX_FRAME_BYTES);

    private final RequestBudgets memory = RequestBudgets.of(4 << 20, 128 << 20);
    private final FrameDecoder decoder = decoder(MAX_FRAME_BYTES);

    static LongStream seeds() {
        return LongStream.range(0, SEEDS);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void cutsTheSameRequestsHoweverTheBytesArrive(long seed) throws BadFrameException {
        Random random = new Random(seed);
        List<byte[]> sent = randomRequests(random);
        Sizes.REQUESTS
                .ofSeed(seed, SEEDS)
                .forEach(bytes -> sent.add(random.nextInt(sent.size()), request(random, bytes)));
        FrameDecoder decoder =
                decoder(sent.stream().mapToInt(request -> request.length).max().orElseThrow());
        ByteBuf stream = Unpooled.buffer();
        sent.forEach(request -> stream.writeInt(request.length).writeBytes(request));

        List<byte[]> received = new ArrayList<>();
        while (stream.isReadable()) {
            ByteBuf chunk = stream.readSlice(Math.min(stream.readableBytes(), chunkBytes(random)));
            receiveAll(decoder, chunk, received);
        }

        assertThat(received).hasSameSizeAs(sent);
        for (int i = 0; i < sent.size(); i++) {
            assertThat(received.get(i)).isEqualTo(sent.get(i));
        }
        assertThat(decoder.missingBytes()).isZero();
        assertThat(memory.heldBytes()).isZero();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void cutsTheSameRequestsWhenTheSocketReadsIntoThem(long seed) throws BadFrameException {
        Random random = new Random(seed);
        List<byte[]> sent = randomRequests(random);
        for (int large = 0; large < 6; large++) {
            int bytes = random.nextInt(FrameDecoder.LARGE_BYTES - 20, random.nextBoolean() ? 66_000 : MAX_FRAME_BYTES);
            sent.add(random.nextInt(Math.min(3, sent.size())), request(random, bytes));
        }

        Socket socket = new Socket(sent);
        socket.readAll(() -> chunkBytes(random));

        assertThat(socket.received).containsExactlyElementsOf(sent);
        assertThat(memory.heldBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {FrameDecoder.LARGE_BYTES, 65_300, 65_536, 65_537, MAX_FRAME_BYTES})
    void copiesOnlyTheFirstOfManyLargeRequests(int length) throws BadFrameException {
        Socket socket = new Socket(Collections.nCopies(50, request(new Random(length), length)));

        socket.readAll(() -> Integer.MAX_VALUE);

        assertThat(socket.received).hasSize(50);
        assertThat(socket.copiedBytes).isLessThan(length + 65_536 + 50 * 300);
    }

    /** Reads as Netty does. */
    private final class Socket {
        private final ByteBuf stream = Unpooled.buffer();
        private final List<byte[]> received = new ArrayList<>();
        private int copiedBytes;

        Socket(List<byte[]> requests) {
            requests.forEach(request -> stream.writeInt(request.length).writeBytes(request));
        }

        void readAll(IntSupplier arrivedBytes) throws BadFrameException {
            while (stream.isReadable()) {
                ByteBuf chosen = decoder.bufferToReadInto();
                ByteBuf read = chosen != null ? chosen : Unpooled.buffer(65_536);
                int available = Math.min(stream.readableBytes(), arrivedBytes.getAsInt());
                ByteBuf rest = decoder.takeInPlace(read.writeBytes(stream, Math.min(available, read.writableBytes())));
                copiedBytes += rest.readableBytes();
                receiveAll(decoder, rest, received);
                rest.release();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            ints = {Integer.MIN_VALUE, -1, 0, FrameDecoder.MIN_FRAME_BYTES - 1, MAX_FRAME_BYTES + 1, Integer.MAX_VALUE})
    void refusesALengthThatNoRequestHas(int length) {
        ByteBuf in = Unpooled.buffer().writeInt(length).writeLong(0);

        assertThatThrownBy(() -> decoder.next(in))
                .isInstanceOf(BadFrameException.class)
                .hasMessageContaining(Integer.toString(length));
    }

    static IntStream sizes() {
        return Sizes.REQUESTS.all();
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void countsARequestInTheBudgetOfItsLength(int length) throws BadFrameException {
        RequestMemory budget = length <= RequestBudgets.SMALL_BYTES
                ? memory.control()
                : length <= RequestBudgets.ORDINARY_BYTES
                        ? memory.ordinary()
                        : length <= RequestBudgets.MEDIUM_BYTES ? memory.medium() : memory.large();
        ByteBuf in = Unpooled.buffer(Integer.BYTES + length).writeInt(length).writeShort(ApiKeys.METADATA.id);

        RequestFrame frame = decoder(length).next(in.writerIndex(in.capacity()));

        assertThat(budget.heldBytes()).isEqualTo(length + FrameDecoder.FRAME_OVERHEAD_BYTES);
        frame.release();
        assertThat(memory.heldBytes()).isZero();
    }

    @Test
    void holdsNoMoreThanFourTimesWhatHasCome() throws BadFrameException {
        int arrived = 10_000;
        ByteBuf in = Unpooled.buffer().writeInt(MAX_FRAME_BYTES).writeZero(arrived);

        assertThat(decoder.next(in)).isNull();

        assertThat(memory.heldBytes()).isBetween((long) arrived, 4L * arrived + FrameDecoder.FRAME_OVERHEAD_BYTES);
        assertThat(decoder.missingBytes()).isPositive();
    }

    @Test
    void holdsNothingForALengthAlone() throws BadFrameException {
        assertThat(decoder.next(Unpooled.buffer().writeInt(MAX_FRAME_BYTES))).isNull();

        assertThat(memory.heldBytes()).isZero();
    }

    @Test
    void givesTheMemoryOfAHalfReadRequestBackWhenClosed() throws BadFrameException {
        assertThat(decoder.next(Unpooled.buffer().writeInt(1000).writeZero(10))).isNull();

        decoder.close();

        assertThat(memory.heldBytes()).isZero();
    }

    @Test
    void countsARequestUntilItsLastHolderReleasesIt() throws BadFrameException {
        RequestFrame frame = decoder.next(Unpooled.buffer().writeInt(100).writeZero(100));
        frame.retain();

        frame.release();
        long heldByOne = memory.heldBytes();
        frame.release();

        assertThat(heldByOne).isGreaterThanOrEqualTo(100);
        assertThat(memory.heldBytes()).isZero();
    }

    @Test
    void completesEveryRequestWhenMoreArriveAtOnceThanFit() throws BadFrameException {
        ByteBuf request = Unpooled.buffer().writeInt(1_000_000).writeZero(1_000_000);
        Map<FrameDecoder, ByteBuf> clients = new LinkedHashMap<>();
        for (int i = 0; i < 130; i++) {
            clients.put(decoder(1_000_000), request.duplicate());
        }

        for (int round = 0; round < 2_000; round++) {
            for (FrameDecoder client : List.copyOf(clients.keySet())) {
                ByteBuf rest = clients.get(client);
                ByteBuf chunk = rest.slice(rest.readerIndex(), Math.min(50_000, rest.readableBytes()));
                RequestFrame frame = client.next(chunk);
                rest.skipBytes(chunk.readerIndex());
                if (frame != null) {
                    frame.release();
                    clients.remove(client);
                }
            }
            assertThat(memory.heldBytes()).isLessThan(5L << 20);
        }

        assertThat(clients).isEmpty();
        assertThat(memory.heldBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 1_000_000, 10_000_000})
    void slowLargeRequestsDoNotDelaySmallerOnes(int length) throws BadFrameException {
        List<FrameDecoder> slow = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            FrameDecoder client = decoder(100 << 20);
            client.next(Unpooled.buffer().writeInt((i == 1 ? 27 : 100) << 20).writeZero(70_000));
            slow.add(client);
        }
        assertThat(memory.large().isAwaited()).isTrue();

        RequestFrame frame =
                decoder(length).next(Unpooled.buffer().writeInt(length).writeZero(length));

        assertThat(frame).isNotNull();
        frame.release();
        slow.forEach(FrameDecoder::close);
        assertThat(memory.heldBytes()).isZero();
    }

    @Test
    void clientsThatPauseAfterALargeRequestMakeNobodyWait() throws BadFrameException {
        List<FrameDecoder> paused = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            FrameDecoder client = decoder(MAX_FRAME_BYTES);
            List<byte[]> received = new ArrayList<>();
            receiveAll(client, Unpooled.buffer().writeInt(MAX_FRAME_BYTES).writeZero(MAX_FRAME_BYTES), received);
            assertThat(received).hasSize(1);
            client.next(Unpooled.buffer().writeInt(MAX_FRAME_BYTES).writeZero(40));
            paused.add(client);
        }

        assertThat(memory.ordinary().isAwaited()).isFalse();
        paused.forEach(FrameDecoder::close);
        assertThat(memory.heldBytes()).isZero();
    }

    private FrameDecoder decoder(int maxFrameBytes) {
        return new FrameDecoder(UnpooledByteBufAllocator.DEFAULT, memory, maxFrameBytes, () -> {});
    }

    private static void receiveAll(FrameDecoder decoder, ByteBuf chunk, List<byte[]> received)
            throws BadFrameException {
        for (RequestFrame frame = decoder.next(chunk); frame != null; frame = decoder.next(chunk)) {
            ByteBuffer bytes = frame.bytes();
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(copy);
            received.add(copy);
            frame.release();
        }
        assertThat(chunk.isReadable()).isFalse();
    }

    private static List<byte[]> randomRequests(Random random) {
        List<byte[]> requests = new ArrayList<>();
        for (int left = 1 + random.nextInt(20); left > 0; left--) {
            int bound = random.nextInt(20) == 0 ? MAX_FRAME_BYTES : 500;
            requests.add(request(
                    random,
                    random.nextInt(10) == 0
                            ? SHORT_REQUESTS.draw(random)
                            : random.nextInt(FrameDecoder.MIN_FRAME_BYTES, bound)));
        }
        return requests;
    }

    private static byte[] request(Random random, int bytes) {
        byte[] request = new byte[bytes];
        random.nextBytes(request);
        return request;
    }

    private static int chunkBytes(Random random) {
        return random.nextInt(4) == 0
                ? SHORT_REQUESTS.draw(random)
                : 1 + random.nextInt(random.nextBoolean() ? 3 : 65_536);
    }
}

package io.ottla.protocol.net.frames;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.ottla.actors.reply.Reply;
import io.ottla.fuzz.FuzzTarget;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiHandlers;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.net.memory.RequestBudgets;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * The bytes of a connection, cut into frames and parsed as requests. The first byte chooses the decoder, before or after
 * the login, and the size of the pieces in which the bytes arrive.
 *
 * <p>Findings: an exception other than {@link BadFrameException} and {@link InvalidRequestException}; a frame that
 * differs from the bytes sent; memory that stays reserved after the connection.
 */
public final class FramesTarget implements FuzzTarget {
    private static final int MAX_FRAME_BYTES = 100 << 20;
    private static final List<Object> VALUES = List.of(
            true,
            (byte) 1,
            (short) 1,
            1,
            1L,
            1.0,
            "name",
            new Uuid(1, 1),
            ByteBuffer.allocate(3),
            MemoryRecords.EMPTY,
            new TreeMap<>());

    private final RequestParser parser = new RequestParser(ApiHandlers.of(
            ApiKeys.clientApis().stream().<ApiHandler<?, ?>>map(Idle::new).toList()));

    private record Idle(ApiKeys api) implements ApiHandler<ApiMessage, ApiMessage> {
        @Override
        public ApiVersionRange versions() {
            return ApiVersionRange.of(api, api == ApiKeys.PRODUCE ? 0 : api.oldestVersion(), api.latestVersion());
        }

        @Override
        public void handle(RequestContext context, ApiMessage request, Reply<ApiMessage> reply) {}
    }

    /** The oldest and the newest version of each API, with one element in every array; and a Produce that is too old. */
    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (ApiKeys api : ApiKeys.clientApis()) {
            for (short version : List.of(api.oldestVersion(), api.latestVersion())) {
                Struct body = (Struct) sample(api.messageType.requestSchemas()[version]);
                ByteBuffer bytes = ByteBuffer.allocate(body.sizeOf());
                body.writeTo(bytes);
                seeds.add(request(seeds.size(), api, version, bytes.array()));
            }
        }
        seeds.add(request(
                0,
                ApiKeys.PRODUCE,
                (short) 2,
                HexFormat.of()
                        .parseHex("0001" + "00000001" + "00000001" + "000174" + "00000001" + "00000000" + "00000000")));
        return seeds;
    }

    private static byte[] request(int choice, ApiKeys api, short version, byte[] body) {
        RequestHeader header = new RequestHeader(api, version, "client", 1);
        ByteBuffer head = MessageUtil.toByteBufferAccessor(header.data(), header.headerVersion())
                .buffer();
        int length = head.remaining() + body.length;
        return FuzzTarget.input(
                choice,
                ByteBuffer.allocate(Integer.BYTES + length)
                        .putInt(length)
                        .put(head)
                        .put(body)
                        .array());
    }

    private static Object sample(Type type) {
        if (type instanceof Schema schema) {
            Struct struct = new Struct(schema);
            Stream.of(schema.fields()).forEach(field -> struct.set(field, sample(field.def.type)));
            return struct;
        }
        if (type.isArray()) {
            return new Object[] {sample(type.arrayElementType().orElseThrow())};
        }
        return VALUES.stream()
                .filter(value -> catchThrowable(() -> type.validate(value)) == null)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no value fits " + type));
    }

    @Override
    public boolean accepts(byte[] input) {
        int choice = FuzzTarget.choice(input);
        RequestBudgets memory = RequestBudgets.of(4 << 20, 128 << 20);
        FrameDecoder requests = new FrameDecoder(UnpooledByteBufAllocator.DEFAULT, memory, MAX_FRAME_BYTES, () -> {});
        LoginFrames logins = new LoginFrames(memory.control(), 512 << 10);
        try {
            return read(choice % 2 == 0 ? requests : logins, FuzzTarget.content(input), 1 + choice * choice / 4);
        } catch (BadFrameException | InvalidRequestException refused) {
            return false;
        } finally {
            requests.close();
            logins.close();
            assertThat(memory.heldBytes()).as("reserved bytes").isZero();
        }
    }

    private boolean read(FrameSource decoder, byte[] sent, int pieceBytes) throws BadFrameException {
        ByteBuf stream = Unpooled.wrappedBuffer(sent);
        int position = 0;
        while (stream.isReadable()) {
            ByteBuf piece = stream.readSlice(Math.min(pieceBytes, stream.readableBytes()));
            for (RequestFrame frame = decoder.next(piece); frame != null; frame = decoder.next(piece)) {
                try {
                    assertThat(frame.bytes())
                            .isEqualTo(ByteBuffer.wrap(sent, position + Integer.BYTES, frame.length()));
                    position += Integer.BYTES + frame.length();
                    parse(frame);
                } finally {
                    frame.release();
                }
            }
        }
        return position == sent.length;
    }

    /** Before the login a shorter frame is a SASL token. */
    private void parse(RequestFrame frame) {
        if (frame.length() >= FrameDecoder.MIN_FRAME_BYTES
                && parser.parse(frame.bytes()) instanceof ParsedRequest.Answered answer) {
            MessageUtil.toByteBufferAccessor(answer.response(), answer.responseVersion());
        }
    }
}

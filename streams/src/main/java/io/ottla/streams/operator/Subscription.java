package io.ottla.streams.operator;

import io.ottla.streams.task.ByteWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * What a left row of a foreign-key join asks of a right row. It travels under the foreign key, and is stored as it came.
 * The hash is that of the left value, and is missing if the first byte has its top bit set. Version 0 has no partition.
 *
 * <pre>
 * message and stored value  | version 1: 1 | instruction: 1 | hash: 16 | left key | partition of the left row: 4 |
 * key in the store          | length of the foreign key: 4 | foreign key | left key |
 * answer                    | version 0: 1 | hash: 16 | right value, if there is one |
 * </pre>
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Subscription(
        Instruction instruction,
        byte @Nullable [] hash,
        byte[] leftKey,
        @Nullable Integer partition) {
    private static final int VERSION = 1;
    private static final int ANSWER_VERSION = 0;
    private static final int NO_HASH = 0x80;
    private static final int HASH_BYTES = 16;

    /** What the right side does. The code is the byte in the message. */
    enum Instruction {
        DELETE(0),
        DELETE_AND_ANSWER(1),
        ANSWER_ALWAYS(2),
        ANSWER_IF_PRESENT(3);

        private static final List<Instruction> BY_CODE = List.of(values());

        private final int code;

        Instruction(int code) {
            this.code = code;
        }

        boolean deletes() {
            return this == DELETE || this == DELETE_AND_ANSWER;
        }
    }

    /** A decoded answer. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Reply(byte @Nullable [] hash, byte @Nullable [] rightValue) {
        static Reply decode(byte[] bytes) {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            byte[] hash = hashAfter(firstByte(in, ANSWER_VERSION), in);
            return new Reply(hash, in.hasRemaining() ? ByteWriter.take(in, in.remaining()) : null);
        }
    }

    byte[] encode() {
        return new ByteWriter()
                .int8(hash == null ? NO_HASH | VERSION : VERSION)
                .int8(instruction.code)
                .raw(hash)
                .raw(leftKey)
                .int32(Objects.requireNonNull(partition))
                .toArray();
    }

    static Subscription decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int first = firstByte(in, VERSION);
        boolean hasPartition = (first & ~NO_HASH) == VERSION;
        Instruction instruction = Instruction.BY_CODE.get(in.get());
        byte[] hash = hashAfter(first, in);
        byte[] key = Objects.requireNonNull(ByteWriter.take(in, in.remaining() - (hasPartition ? Integer.BYTES : 0)));
        return new Subscription(instruction, hash, key, hasPartition ? in.getInt() : null);
    }

    private static int firstByte(ByteBuffer in, int newestVersion) {
        int first = Byte.toUnsignedInt(in.get());
        if ((first & ~NO_HASH) > newestVersion) {
            throw new UnsupportedVersionException("A message of a foreign-key join has version " + (first & ~NO_HASH)
                    + "; this library reads up to version " + newestVersion);
        }
        return first;
    }

    private static byte @Nullable [] hashAfter(int firstByte, ByteBuffer in) {
        return (firstByte & NO_HASH) == 0 ? ByteWriter.take(in, HASH_BYTES) : null;
    }

    /** What the stored keys of all subscribers to a foreign key begin with. */
    static byte[] storePrefix(byte @Nullable [] foreignKey) {
        return new ByteWriter().sized(foreignKey).toArray();
    }

    Bytes storeKey(byte @Nullable [] foreignKey) {
        return Bytes.wrap(new ByteWriter().sized(foreignKey).raw(leftKey).toArray());
    }

    ForeignKeyJoin.Answer answer(byte @Nullable [] rightValue) {
        byte[] bytes = new ByteWriter()
                .int8(hash == null ? NO_HASH | ANSWER_VERSION : ANSWER_VERSION)
                .raw(hash)
                .raw(rightValue)
                .toArray();
        return new ForeignKeyJoin.Answer(Bytes.wrap(bytes), partition);
    }
}

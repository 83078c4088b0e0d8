package io.ottla.mirror.flow.progress;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;

/**
 * How far partitions have come since their progress records, as the metadata of the group offset that each transaction commits.
 * A step names its record by a digest. It is void once that record is replaced, whoever replaces it.
 *
 * @param steps by the {@link #id} of their records
 */
public record ProgressNote(Map<Long, Step> steps) {
    /** Steps of at most 16 bytes each, in Base64, fit the default {@code offset.metadata.max.bytes} of 4096. */
    public static final int MAX_STEPS = 190;

    private static final int ID_BYTES = 6;
    private static final String PREFIX = "ottla1:";

    /** What the offsets in the source and in the copy have gained. Neither is negative. */
    public record Step(int source, int copy) {
        /** Empty if the two differ in more than growing offsets. */
        public static Optional<Step> between(PartitionProgress from, PartitionProgress to) {
            long source = to.offset() - from.offset();
            long copy = to.copyOffset() - from.copyOffset();
            boolean fits = Math.min(source, copy) >= 0 && Math.max(source, copy) <= Integer.MAX_VALUE;
            return fits && from.at(to.offset(), to.copyOffset()).equals(to)
                    ? Optional.of(new Step((int) source, (int) copy))
                    : Optional.empty();
        }

        public PartitionProgress after(PartitionProgress from) {
            return from.at(from.offset() + source, from.copyOffset() + copy);
        }
    }

    public static long id(String key, byte[] value) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(key.getBytes(UTF_8));
            return ByteBuffer.wrap(digest.digest(value)).getLong() >>> (Long.SIZE - ID_BYTES * Byte.SIZE);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    public String text() {
        if (steps.isEmpty()) {
            return "";
        }
        ByteBuffer out = ByteBuffer.allocate(steps.size() * (ID_BYTES + 10));
        steps.forEach((id, step) -> {
            out.putShort((short) (id >>> Integer.SIZE)).putInt(id.intValue());
            putVarint(step.source(), out);
            putVarint(step.copy(), out);
        });
        return PREFIX + Base64.getEncoder().encodeToString(Utils.toArray(out.flip()));
    }

    /** Seven bits in each byte, the lowest first. The top bit says that more follow. */
    private static void putVarint(int number, ByteBuffer out) {
        int rest = number;
        for (; rest > 0x7f; rest >>>= 7) {
            out.put((byte) (rest | 0x80));
        }
        out.put((byte) rest);
    }

    private static int getVarint(ByteBuffer in) {
        byte first = in.get();
        return first >= 0 ? first : ((first & 0x7f) | (getVarint(in) << 7));
    }

    /** Other metadata has no steps. */
    public static ProgressNote parse(String text) {
        Map<Long, Step> steps = new HashMap<>();
        if (text.startsWith(PREFIX)) {
            ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(text.substring(PREFIX.length())));
            while (in.hasRemaining()) {
                long id = (Short.toUnsignedLong(in.getShort()) << Integer.SIZE) | Integer.toUnsignedLong(in.getInt());
                steps.put(id, new Step(getVarint(in), getVarint(in)));
            }
        }
        return new ProgressNote(steps);
    }
}

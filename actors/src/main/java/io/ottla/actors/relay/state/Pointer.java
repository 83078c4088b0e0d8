package io.ottla.actors.relay.state;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Where the store has some whole batches of one partition.
 *
 * @param checksum the CRC-32C of the stored bytes
 */
public record Pointer(ObjectName object, int position, int length, int checksum, boolean encrypted) {
    /** Its size in a fetch response. */
    public static final int BYTES = 2 * Long.BYTES + 3 * Integer.BYTES + 1;

    /** A name that no other object has had. {@code process} is a random number of the writer. */
    public record ObjectName(long process, long number) {
        /** The last part of its key. */
        public String text() {
            return HexFormat.of().toHexDigits(process) + "-" + number;
        }
    }

    /** Where it ends in its object. */
    public int end() {
        return position + length;
    }

    /** The CRC-32C of these bytes. */
    public static int checksumOf(byte[] bytes, int from, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, from, length);
        return (int) checksum.getValue();
    }

    /** Their form in a fetch response. */
    public static byte[] toBytes(List<Pointer> pointers) {
        byte[] bytes = new byte[pointers.size() * BYTES];
        ByteBuffer out = ByteBuffer.wrap(bytes);
        pointers.forEach(one -> out.putLong(one.object.process())
                .putLong(one.object.number())
                .putInt(one.position)
                .putInt(one.length)
                .putInt(one.checksum)
                .put((byte) (one.encrypted ? 1 : 0)));
        return bytes;
    }

    /** Reads that form. */
    public static List<Pointer> read(ByteBuffer in) {
        List<Pointer> pointers = new ArrayList<>();
        while (in.remaining() >= BYTES) {
            pointers.add(new Pointer(
                    new ObjectName(in.getLong(), in.getLong()), in.getInt(), in.getInt(), in.getInt(), in.get() != 0));
        }
        return pointers;
    }
}

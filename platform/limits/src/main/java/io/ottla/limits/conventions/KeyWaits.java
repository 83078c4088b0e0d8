package io.ottla.limits.conventions;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/**
 * The jobs of a queue that wait for an earlier job of their key, as far as their partitions have looked ahead.
 *
 * @param keys those that hold most jobs back, the worst first
 */
public record KeyWaits(long jobs, List<KeyWaits.Key> keys) {
    /** Of a queue without order. */
    public static final KeyWaits NONE = new KeyWaits(0, List.of());
    /** The most keys that are named. */
    public static final int MAX_KEYS = 5;
    /** So many bytes of a key are named. */
    public static final int NAMED_BYTES = 100;

    /**
     * A key, and how many jobs wait for it.
     *
     * @param key its {@link #name}
     * @param offset of the job for which they wait
     */
    public record Key(String key, long jobs, long offset) {}

    /** The beginning of a key as text, or as hexadecimal digits behind {@code 0x}. */
    public static String name(byte[] key) {
        int shown = Math.min(key.length, NAMED_BYTES);
        String text = new String(key, 0, shown, StandardCharsets.UTF_8);
        // The cut may have halved the last character.
        text = shown < key.length ? text.replaceFirst("\uFFFD$", "") : text;
        boolean readable = text.chars().noneMatch(one -> one == '\uFFFD' || Character.isISOControl(one));
        return (readable ? text : "0x" + HexFormat.of().formatHex(key, 0, shown)) + (shown < key.length ? "…" : "");
    }

    /** The jobs of all of them, with the worst keys. */
    public static KeyWaits sum(List<KeyWaits> parts) {
        return new KeyWaits(
                parts.stream().mapToLong(KeyWaits::jobs).sum(),
                parts.stream()
                        .flatMap(part -> part.keys.stream())
                        .sorted(Comparator.comparingLong(Key::jobs).reversed())
                        .limit(MAX_KEYS)
                        .toList());
    }

    /** Its form in a message. */
    public byte[] toBytes() {
        List<byte[]> names = keys.stream()
                .map(one -> one.key.getBytes(StandardCharsets.UTF_8))
                .toList();
        byte[] bytes = new byte
                [Long.BYTES
                        + 1
                        + names.stream()
                                .mapToInt(name -> name.length + Short.BYTES + 2 * Long.BYTES)
                                .sum()];
        ByteBuffer out = ByteBuffer.wrap(bytes).putLong(jobs).put((byte) keys.size());
        for (int i = 0; i < keys.size(); i++) {
            out.putShort((short) names.get(i).length)
                    .put(names.get(i))
                    .putLong(keys.get(i).jobs)
                    .putLong(keys.get(i).offset);
        }
        return bytes;
    }

    /** Reads that form. */
    public static KeyWaits read(ByteBuffer in) {
        long jobs = in.getLong();
        List<Key> keys = new ArrayList<>();
        for (int left = in.get(); left > 0; left--) {
            byte[] name = new byte[in.getShort()];
            in.get(name);
            keys.add(new Key(new String(name, StandardCharsets.UTF_8), in.getLong(), in.getLong()));
        }
        return new KeyWaits(jobs, List.copyOf(keys));
    }
}

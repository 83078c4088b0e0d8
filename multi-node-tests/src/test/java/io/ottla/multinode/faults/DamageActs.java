package io.ottla.multinode.faults;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;

/** A sealed segment of a leader is damaged. Readers get every record all the same, and the replica is repaired (safety rule R11). */
final class DamageActs {
    private static final int BLOCK_BYTES = 4_096;

    private DamageActs() {}

    private interface Damage {
        void doTo(Path segment, int position) throws IOException;
    }

    static void removeSegment(Scene scene, int victim) {
        damage(scene, victim, (segment, position) -> Files.delete(segment));
    }

    /** The segment is emptied, or ends anywhere. */
    static void shortenSegment(Scene scene, int victim) {
        boolean emptied = scene.random().nextInt(4) == 0;
        damage(
                scene,
                victim,
                (segment, position) ->
                        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), emptied ? 0 : position)));
    }

    static void flipBit(Scene scene, int victim) {
        int bit = 1 << scene.random().nextInt(Byte.SIZE);
        damage(scene, victim, unnoticed((bytes, position) -> bytes[position] ^= (byte) bit));
    }

    static void zeroBlock(Scene scene, int victim) {
        damage(
                scene,
                victim,
                unnoticed((bytes, position) ->
                        Arrays.fill(bytes, position, Math.min(bytes.length, position + BLOCK_BYTES), (byte) 0)));
    }

    /** A disk that decays changes neither a file's length nor its time. */
    private static Damage unnoticed(ObjIntConsumer<byte[]> change) {
        return (segment, position) -> {
            FileTime modified = Files.getLastModifiedTime(segment);
            byte[] bytes = Files.readAllBytes(segment);
            change.accept(bytes, position);
            Files.setLastModifiedTime(Files.write(segment, bytes), modified);
        };
    }

    private static void damage(Scene scene, int victim, Damage damage) {
        SealedLog log = SealedLog.on(scene, victim);
        scene.takeOut(victim);
        Path segment = log.anySealedSegment();
        try {
            int position = (int) (scene.random().nextDouble() * Files.size(segment));
            scene.note("damage " + segment.getFileName() + " at " + position);
            damage.doTo(segment, position);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot damage " + segment, e);
        }
        scene.start(victim);
        log.assertWholeAndDelete();
    }
}

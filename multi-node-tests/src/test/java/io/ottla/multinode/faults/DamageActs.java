package io.ottla.multinode.faults;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Sealed segments are damaged. Readers get every record all the same, and the replicas are repaired (safety rule R11). */
final class DamageActs {
    private static final int BLOCK_BYTES = 4_096;

    /** A batch's offset, length, leader epoch and magic byte, which its checksum does not cover. */
    private static final int UNCHECKED_BYTES = 17;

    private DamageActs() {}

    private enum Damage {
        REMOVED,
        EMPTIED,
        SHORTENED,
        FLIPPED,
        FLIPPED_IN_HEADER,
        ZEROED
    }

    static void removeSegment(Scene scene, int victim) {
        damageLeader(scene, victim, Damage.REMOVED);
    }

    static void shortenSegment(Scene scene, int victim) {
        damageLeader(scene, victim, scene.random().nextInt(4) == 0 ? Damage.EMPTIED : Damage.SHORTENED);
    }

    static void flipBit(Scene scene, int victim) {
        damageLeader(scene, victim, scene.random().nextBoolean() ? Damage.FLIPPED : Damage.FLIPPED_IN_HEADER);
    }

    static void zeroBlock(Scene scene, int victim) {
        damageLeader(scene, victim, Damage.ZEROED);
    }

    /** Each replica is damaged in another segment. The nodes stop cleanly, because a hole after a crash may be a power failure. */
    static void damageAll(Scene scene, int victim) {
        SealedLog log = SealedLog.on(scene, victim);
        List<Integer> holders = scene.shuffled(log.holders());
        holders.forEach(scene::stop);
        for (int index = 0; index < holders.size(); index++) {
            damage(scene, log.sealedSegment(holders.get(index), index), scene.anyOf(List.of(Damage.values())));
        }
        scene.start(holders);
        log.assertWholeAndDelete();
    }

    private static void damageLeader(Scene scene, int victim, Damage damage) {
        SealedLog log = SealedLog.on(scene, victim);
        scene.takeOut(victim);
        damage(scene, log.sealedSegment(victim, scene.random().nextInt(SealedLog.SEALED_SEGMENTS)), damage);
        scene.start(victim);
        log.assertWholeAndDelete();
    }

    /** A disk that decays does not change a file's time. */
    private static void damage(Scene scene, Path segment, Damage damage) {
        try {
            FileTime modified = Files.getLastModifiedTime(segment);
            byte[] bytes = Files.readAllBytes(segment);
            int at = damage == Damage.FLIPPED_IN_HEADER
                    ? inHeader(scene, bytes)
                    : (int) (scene.random().nextDouble() * bytes.length);
            scene.note(damage + " at " + at + ": " + segment);
            switch (damage) {
                case EMPTIED, REMOVED -> bytes = new byte[0];
                case SHORTENED -> bytes = Arrays.copyOf(bytes, at);
                case FLIPPED, FLIPPED_IN_HEADER ->
                    bytes[at] ^= (byte) (1 << scene.random().nextInt(Byte.SIZE));
                case ZEROED -> Arrays.fill(bytes, at, Math.min(bytes.length, at + BLOCK_BYTES), (byte) 0);
            }
            Files.setLastModifiedTime(Files.write(segment, bytes), modified);
            if (damage == Damage.REMOVED) {
                Files.delete(segment);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot damage " + segment, e);
        }
    }

    private static int inHeader(Scene scene, byte[] segment) {
        List<Integer> starts = new ArrayList<>();
        int start = 0;
        for (RecordBatch batch :
                MemoryRecords.readableRecords(ByteBuffer.wrap(segment)).batches()) {
            starts.add(start);
            start += batch.sizeInBytes();
        }
        return scene.anyOf(starts) + scene.random().nextInt(UNCHECKED_BYTES);
    }
}

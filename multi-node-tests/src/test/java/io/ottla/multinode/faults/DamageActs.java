package io.ottla.multinode.faults;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;

/** Sealed segments are damaged. Readers get every record all the same, and the replicas are repaired (safety rule R11). */
final class DamageActs {
    private static final int BLOCK_BYTES = 4_096;

    private DamageActs() {}

    private enum Damage {
        REMOVED,
        EMPTIED,
        SHORTENED,
        FLIPPED,
        ZEROED
    }

    static void removeSegment(Scene scene, int victim) {
        damageLeader(scene, victim, Damage.REMOVED);
    }

    static void shortenSegment(Scene scene, int victim) {
        damageLeader(scene, victim, scene.random().nextInt(4) == 0 ? Damage.EMPTIED : Damage.SHORTENED);
    }

    static void flipBit(Scene scene, int victim) {
        damageLeader(scene, victim, Damage.FLIPPED);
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
            int at = (int) (scene.random().nextDouble() * bytes.length);
            scene.note(damage + " at " + at + ": " + segment);
            switch (damage) {
                case EMPTIED, REMOVED -> bytes = new byte[0];
                case SHORTENED -> bytes = Arrays.copyOf(bytes, at);
                case FLIPPED -> bytes[at] ^= (byte) (1 << scene.random().nextInt(Byte.SIZE));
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
}

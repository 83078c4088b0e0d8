package io.ottla.registry.state;

import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The versions of one subject, with sums that {@link Replay} keeps, so that no request walks through all of them. Immutable.
 *
 * @param all by number, soft-deleted ones too
 * @param live those that are not deleted
 * @param bytes what they take in the heap
 * @param digest the sum of {@link #digestOf} over all
 */
record SubjectVersions(
        PSortedMap<Integer, SchemaVersion> all, PSortedMap<Integer, SchemaVersion> live, long bytes, long digest) {
    static final SubjectVersions NONE = new SubjectVersions(TreePMap.empty(), TreePMap.empty(), 0, 0);

    /** With this version, in place of one with its number. */
    SubjectVersions plus(SchemaVersion schema) {
        SubjectVersions rest = minus(schema.version());
        return new SubjectVersions(
                rest.all.plus(schema.version(), schema),
                schema.deleted() ? rest.live : rest.live.plus(schema.version(), schema),
                rest.bytes + SchemaMemory.stored(schema),
                rest.digest + digestOf(schema));
    }

    SubjectVersions minus(int version) {
        SchemaVersion before = all.get(version);
        return before == null
                ? this
                : new SubjectVersions(
                        all.minus(version),
                        live.minus(version),
                        bytes - SchemaMemory.stored(before),
                        digest - digestOf(before));
    }

    /** Tells a schema at its place from others. A soft delete does not change it. */
    static long digestOf(SchemaVersion schema) {
        long ofSchema = schema.guid().getMostSignificantBits()
                + 31L * schema.id()
                + schema.content().text().hashCode();
        return (ofSchema | 1) * Long.rotateLeft(schema.version() * 0x9E3779B97F4A7C15L, 29) + ofSchema;
    }

    /** The newest first. The stream is lazy. */
    Stream<SchemaVersion> newestFirst(boolean deletedToo) {
        return (deletedToo ? all : live).descendingMap().values().stream();
    }
}

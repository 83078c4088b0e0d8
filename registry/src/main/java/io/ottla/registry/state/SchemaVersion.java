package io.ottla.registry.state;

import java.util.UUID;

/**
 * A schema under a subject.
 *
 * @param subject the subject
 * @param version from 1, rising within the subject
 * @param id in the subject's context; equal contents have equal ids
 * @param content the schema
 * @param deleted whether it was deleted softly: hidden, but data written with it can still be read
 * @param timestamp when it was written, in milliseconds since 1970; 0 before it is
 * @param guid the identifier that is valid in all contexts
 */
public record SchemaVersion(
        SubjectName subject, int version, int id, SchemaContent content, boolean deleted, long timestamp, UUID guid) {

    /** A version with the standard guid of its content. */
    public SchemaVersion(
            SubjectName subject, int version, int id, SchemaContent content, boolean deleted, long timestamp) {
        this(subject, version, id, content, deleted, timestamp, Guids.standard(content));
    }

    /** A copy of this version that is soft-deleted. */
    public SchemaVersion asDeleted() {
        return new SchemaVersion(subject, version, id, content, true, timestamp, guid);
    }

    /** Its place. */
    public VersionKey key() {
        return new VersionKey(subject, version);
    }

    /** Whether its id was assigned at {@code ottla.version} 1. */
    public boolean isFromLevel1() {
        return guid.equals(content.fingerprint());
    }
}

package io.ottla.coordinators.group.format;

import io.ottla.coordinators.group.state.GroupRecord;
import io.ottla.coordinators.group.state.consumer.ConsumerRecord;
import io.ottla.coordinators.group.state.share.ShareRecord;
import io.ottla.coordinators.group.state.streams.StreamsRecord;
import io.ottla.coordinators.runtime.format.FieldReader;
import io.ottla.coordinators.runtime.format.FieldWriter;
import io.ottla.coordinators.runtime.format.MalformedRecordException;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Converts group records to and from keys and values of the offsets topic. A deletion is a tombstone: compaction
 * removes the earlier records, and later the tombstone.
 *
 * <pre>
 *   key of an offset:  1 (0 in very old logs) | group | topic | partition
 *   key of a classic group:  2 | group
 * </pre>
 *
 * <p>Those of other kinds of groups are in {@link ConsumerRecordCodec}, {@link ShareRecordCodec} and {@link StreamsRecordCodec}.
 */
public final class GroupRecordCodec {
    private static final int OLD_OFFSET_KEY = 0;
    private static final int OFFSET_KEY = 1;
    private static final int GROUP_KEY = 2;

    private GroupRecordCodec() {}

    /** The key of a record. */
    public static byte[] key(CoordinatorRecord record) {
        if (record instanceof ConsumerRecord consumer) {
            return ConsumerRecordCodec.key(consumer);
        }
        if (record instanceof ShareRecord share) {
            return ShareRecordCodec.key(share);
        }
        if (record instanceof StreamsRecord streams) {
            return StreamsRecordCodec.key(streams);
        }
        if (record instanceof GroupRecord.OffsetCommitted committed) {
            return offsetKey(committed.groupId(), committed.partition());
        }
        if (record instanceof GroupRecord.OffsetPending pending) {
            return offsetKey(pending.groupId(), pending.partition());
        }
        if (record instanceof GroupRecord.OffsetForgotten forgotten) {
            return offsetKey(forgotten.groupId(), forgotten.partition());
        }
        return new FieldWriter().int16(GROUP_KEY).string(record.entityId()).toBytes();
    }

    /** The value of a record; null for one that forgets. */
    public static byte @Nullable [] value(CoordinatorRecord record) {
        if (record instanceof ConsumerRecord consumer) {
            return ConsumerRecordCodec.value(consumer);
        }
        if (record instanceof ShareRecord share) {
            return ShareRecordCodec.value(share);
        }
        if (record instanceof StreamsRecord streams) {
            return StreamsRecordCodec.value(streams);
        }
        if (record instanceof GroupRecord.OffsetCommitted committed) {
            return OffsetCommitFormat.write(committed.offset());
        }
        if (record instanceof GroupRecord.OffsetPending pending) {
            return OffsetCommitFormat.write(pending.offset());
        }
        if (record instanceof GroupRecord.GenerationStored stored) {
            return GroupMetadataFormat.write(stored.generation());
        }
        return null;
    }

    /**
     * Reads a record; empty for one of a kind that is not known here, which other kinds of groups may have left.
     *
     * @throws MalformedRecordException if it is of a known kind and damaged
     */
    public static Optional<CoordinatorRecord> read(ByteBuffer key, @Nullable ByteBuffer value) {
        FieldReader in = new FieldReader(key);
        int kind = in.int16();
        return switch (kind) {
            case OLD_OFFSET_KEY, OFFSET_KEY -> Optional.of(offset(in, value));
            case GROUP_KEY -> Optional.of(group(in, value));
            default ->
                ConsumerRecordCodec.read(kind, in, value)
                        .map(CoordinatorRecord.class::cast)
                        .or(() -> ShareRecordCodec.read(kind, in, value))
                        .or(() -> StreamsRecordCodec.read(kind, in, value));
        };
    }

    private static GroupRecord offset(FieldReader key, @Nullable ByteBuffer value) {
        String group = key.string();
        TopicPartition partition = new TopicPartition(key.string(), key.int32());
        return value == null
                ? new GroupRecord.OffsetForgotten(group, partition)
                : new GroupRecord.OffsetCommitted(group, partition, OffsetCommitFormat.read(value));
    }

    private static GroupRecord group(FieldReader key, @Nullable ByteBuffer value) {
        String group = key.string();
        return value == null
                ? new GroupRecord.GroupForgotten(group)
                : new GroupRecord.GenerationStored(group, GroupMetadataFormat.read(value));
    }

    private static byte[] offsetKey(String group, TopicPartition partition) {
        return new FieldWriter()
                .int16(OFFSET_KEY)
                .string(group)
                .string(partition.topic())
                .int32(partition.partition())
                .toBytes();
    }
}

package io.ottla.coordinators.group.format;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.share.ShareAssignment;
import io.ottla.coordinators.group.state.share.ShareRecord;
import io.ottla.coordinators.group.state.share.ShareSubscription;
import io.ottla.coordinators.group.state.share.StatePartitions;
import io.ottla.coordinators.runtime.format.FieldReader;
import io.ottla.coordinators.runtime.format.FieldWriter;
import io.ottla.coordinators.runtime.format.MalformedRecordException;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Turns records of share groups into keys and values of the offsets topic and back. Every value begins with its version, and ends with
 * tagged fields.
 *
 * <pre>
 *   10 | group | member    rack | client id | host | topic names
 *   11 | group             epoch | hash of its topics
 *   12 | group             epoch of the targets (tag 0: their time)
 *   13 | group | member    target
 *   14 | group | member    epoch | previous epoch | state | partitions
 *   15 | group             initializing | initialized | deleting (tag 10000, Ottla's own: the first new partition by topic name)
 * </pre>
 */
final class ShareRecordCodec {
    private static final int MEMBER = 10;
    private static final int GROUP = 11;
    private static final int TARGET_EPOCH = 12;
    private static final int TARGET = 13;
    private static final int CURRENT = 14;
    private static final int STATES = 15;
    private static final int VERSION = 0;
    private static final int STABLE = 0;

    /** Far above Kafka's tags. Readers that do not know it skip it. */
    private static final int NEW_FROM_TAG = 10_000;

    private ShareRecordCodec() {}

    static byte[] key(ShareRecord record) {
        return switch (record) {
            case ShareRecord.Subscribed member ->
                key(MEMBER, record).string(member.memberId()).toBytes();
            case ShareRecord.Targeted member ->
                key(TARGET, record).string(member.memberId()).toBytes();
            case ShareRecord.Assigned member ->
                key(CURRENT, record).string(member.memberId()).toBytes();
            case ShareRecord.States _ -> key(STATES, record).toBytes();
            default ->
                key(record instanceof ShareRecord.GroupEpoch ? GROUP : TARGET_EPOCH, record)
                        .toBytes();
        };
    }

    private static FieldWriter key(int kind, ShareRecord record) {
        return new FieldWriter().int16(kind).string(record.entityId());
    }

    static byte @Nullable [] value(ShareRecord record) {
        return switch (record) {
            case ShareRecord.Subscribed member -> value(member.value(), ShareRecordCodec::write);
            case ShareRecord.Targeted member -> value(member.value(), (out, target) -> write(out, target, topic -> {}));
            case ShareRecord.Assigned member -> value(member.value(), ShareRecordCodec::write);
            case ShareRecord.States states ->
                states.value().map(ShareRecordCodec::value).orElse(null);
            case ShareRecord.GroupEpoch group ->
                value(group.value(), (out, stamp) -> out.int32(stamp.epoch()).int64(stamp.mark()));
            default ->
                ((ShareRecord.TargetEpoch) record)
                        .value()
                        .map(stamp -> ConsumerEpochFormat.write(stamp.epoch(), stamp.mark()))
                        .orElse(null);
        };
    }

    private static <T> byte @Nullable [] value(Optional<T> value, BiConsumer<FieldWriter, T> fields) {
        if (value.isEmpty()) {
            return null;
        }
        FieldWriter out = new FieldWriter().int16(VERSION);
        fields.accept(out, value.get());
        return out.unsignedVarint(0).toBytes();
    }

    private static void write(FieldWriter out, ShareSubscription member) {
        out.compactNullableString(member.rackId())
                .compactString(member.clientId())
                .compactString(member.clientHost())
                .array(member.topicNames(), out::compactString);
    }

    private static void write(FieldWriter out, ShareAssignment told) {
        write(out.int32(told.memberEpoch()).int32(told.previousEpoch()).int8(STABLE), told.partitions(), topic -> {});
    }

    private static byte[] value(StatePartitions states) {
        FieldWriter out = new FieldWriter().int16(VERSION);
        Consumer<Uuid> name = topic -> out.compactString(states.names().getOrDefault(topic, ""));
        write(out, states.initializing(), name);
        write(out, states.initialized(), name);
        out.structs(new TreeSet<>(states.deleting()), topic -> {
            out.uuid(topic);
            name.accept(topic);
        });
        if (states.newFrom().isEmpty()) {
            return out.unsignedVarint(0).toBytes();
        }
        FieldWriter field = new FieldWriter();
        field.structs(
                new TreeMap<>(states.newFrom()).entrySet(),
                topic -> field.compactString(topic.getKey()).int32(topic.getValue()));
        byte[] bytes = field.toBytes();
        return out.unsignedVarint(1)
                .unsignedVarint(NEW_FROM_TAG)
                .unsignedVarint(bytes.length)
                .raw(bytes)
                .toBytes();
    }

    private static void write(FieldWriter out, PartitionSet partitions, Consumer<Uuid> afterId) {
        out.structs(partitions.topics(), topic -> {
            out.uuid(topic);
            afterId.accept(topic);
            out.array(Arrays.stream(partitions.partitions(topic)).boxed().toList(), out::int32);
        });
    }

    /** Reads a record whose kind has been read from its key; empty for a kind that is not one of these. */
    static Optional<CoordinatorRecord> read(int kind, FieldReader key, @Nullable ByteBuffer value) {
        if (kind < MEMBER || kind > STATES) {
            return Optional.empty();
        }
        String group = key.string();
        Optional<FieldReader> fields = Optional.ofNullable(value).map(ShareRecordCodec::versioned);
        return Optional.of(
                switch (kind) {
                    case MEMBER ->
                        new ShareRecord.Subscribed(group, key.string(), fields.map(ShareRecordCodec::subscription));
                    case GROUP ->
                        new ShareRecord.GroupEpoch(
                                group, fields.map(in -> new ShareRecord.Stamp(in.int32(), in.int64())));
                    case TARGET_EPOCH ->
                        new ShareRecord.TargetEpoch(
                                group,
                                fields.map(in -> new ShareRecord.Stamp(in.int32(), ConsumerEpochFormat.tagged(in))));
                    case TARGET ->
                        new ShareRecord.Targeted(group, key.string(), fields.map(in -> partitions(in, topic -> {})));
                    case CURRENT ->
                        new ShareRecord.Assigned(group, key.string(), fields.map(ShareRecordCodec::assignment));
                    default -> new ShareRecord.States(group, fields.map(ShareRecordCodec::states));
                });
    }

    private static FieldReader versioned(ByteBuffer value) {
        FieldReader in = new FieldReader(value);
        int version = in.int16();
        if (version != VERSION) {
            throw new MalformedRecordException("a record of a share group of version " + version);
        }
        return in;
    }

    private static ShareSubscription subscription(FieldReader in) {
        return new ShareSubscription(
                in.compactNullableString(),
                in.compactString(),
                in.compactString(),
                new TreeSet<>(in.array(in::compactString)));
    }

    private static ShareAssignment assignment(FieldReader in) {
        int epoch = in.int32();
        int previous = in.int32();
        int unusedState = in.int8();
        return new ShareAssignment(epoch, previous, partitions(in, topic -> {}));
    }

    private static StatePartitions states(FieldReader in) {
        Map<Uuid, String> names = new HashMap<>();
        Consumer<Uuid> name = topic -> names.put(topic, in.compactString());
        PartitionSet initializing = partitions(in, name);
        PartitionSet initialized = partitions(in, name);
        List<Uuid> deleting = in.structs(() -> {
            Uuid topic = in.uuid();
            name.accept(topic);
            return topic;
        });
        Map<String, Integer> newFrom = new HashMap<>();
        in.taggedFields(
                NEW_FROM_TAG,
                () -> in.structs(() -> Map.entry(in.compactString(), in.int32()))
                        .forEach(topic -> newFrom.put(topic.getKey(), topic.getValue())));
        return new StatePartitions(
                initializing, initialized, Set.copyOf(deleting), Map.copyOf(names), Map.copyOf(newFrom));
    }

    private static PartitionSet partitions(FieldReader in, Consumer<Uuid> afterId) {
        PartitionSet.Builder all = new PartitionSet.Builder();
        List<Uuid> _ = in.structs(() -> {
            Uuid topic = in.uuid();
            afterId.accept(topic);
            in.array(in::int32).forEach(number -> all.add(topic, number));
            return topic;
        });
        return all.build();
    }
}

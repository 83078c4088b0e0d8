package io.ottla.coordinators.group.format;

import io.ottla.coordinators.group.state.streams.StreamsMember;
import io.ottla.coordinators.group.state.streams.StreamsRecord;
import io.ottla.coordinators.runtime.format.FieldReader;
import io.ottla.coordinators.runtime.format.FieldWriter;
import io.ottla.coordinators.runtime.format.MalformedRecordException;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns records of streams groups into keys and values of the offsets topic and back. Every value begins with its version, and ends
 * with tagged fields.
 *
 * <pre>
 *   17 | group             epoch | hash of its topics (tag 0: epoch of the ready topology; tag 1: settings)
 *   19 | group | member    instance | rack | client id | host | rebalance timeout | topology epoch | process | endpoint | tags
 *   20 | group             epoch of the targets (tag 0: their time)
 *   21 | group | member    target, see {@link TasksFormat}
 *   22 | group | member    assignment, see {@link TasksFormat}
 *   23 | group             see {@link TopologyFormat}
 * </pre>
 */
final class StreamsRecordCodec {
    private static final int GROUP = 17;
    private static final int MEMBER = 19;
    private static final int TARGET_EPOCH = 20;
    private static final int TARGET = 21;
    private static final int CURRENT = 22;
    private static final int TOPOLOGY = 23;
    private static final int VERSION = 0;
    private static final int READY_TAG = 0;
    private static final int SETTINGS_TAG = 1;

    private StreamsRecordCodec() {}

    static byte[] key(StreamsRecord record) {
        return switch (record) {
            case StreamsRecord.Joined member ->
                key(MEMBER, record).string(member.memberId()).toBytes();
            case StreamsRecord.Targeted member ->
                key(TARGET, record).string(member.memberId()).toBytes();
            case StreamsRecord.Assigned member ->
                key(CURRENT, record).string(member.memberId()).toBytes();
            case StreamsRecord.TopologySet _ -> key(TOPOLOGY, record).toBytes();
            default ->
                key(record instanceof StreamsRecord.GroupEpoch ? GROUP : TARGET_EPOCH, record)
                        .toBytes();
        };
    }

    private static FieldWriter key(int kind, StreamsRecord record) {
        return new FieldWriter().int16(kind).string(record.entityId());
    }

    static byte @Nullable [] value(StreamsRecord record) {
        return switch (record) {
            case StreamsRecord.Joined member -> value(member.value(), StreamsRecordCodec::write);
            case StreamsRecord.Targeted member -> value(member.value(), TasksFormat::writeTarget);
            case StreamsRecord.Assigned member -> value(member.value(), TasksFormat::writeAssignment);
            case StreamsRecord.TopologySet topology -> value(topology.value(), TopologyFormat::write);
            case StreamsRecord.GroupEpoch group ->
                group.value().map(StreamsRecordCodec::bytes).orElse(null);
            default ->
                ((StreamsRecord.TargetEpoch) record)
                        .value()
                        .map(computed -> ConsumerEpochFormat.write(computed.epoch(), computed.atMs()))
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

    private static byte[] bytes(StreamsRecord.Epoch epoch) {
        FieldWriter out = new FieldWriter().int16(VERSION).int32(epoch.number()).int64(epoch.metadataHash());
        if (epoch.readyTopologyEpoch() == -1) {
            out.unsignedVarint(1);
        } else {
            out.unsignedVarint(2)
                    .unsignedVarint(READY_TAG)
                    .unsignedVarint(Integer.BYTES)
                    .int32(epoch.readyTopologyEpoch());
        }
        byte[] settings =
                TopologyFormat.writePairs(new FieldWriter(), epoch.settings()).toBytes();
        return out.unsignedVarint(SETTINGS_TAG)
                .unsignedVarint(settings.length)
                .raw(settings)
                .toBytes();
    }

    private static void write(FieldWriter out, StreamsMember member) {
        out.compactNullableString(member.instanceId())
                .compactNullableString(member.rackId())
                .compactString(member.clientId())
                .compactString(member.clientHost())
                .int32(member.rebalanceTimeoutMs())
                .int32(member.topologyEpoch())
                .compactString(member.processId())
                .int8(member.endpoint().isPresent() ? 1 : -1);
        member.endpoint()
                .ifPresent(endpoint -> out.compactString(endpoint.host())
                        .int16(endpoint.port())
                        .unsignedVarint(0));
        TopologyFormat.writePairs(out, member.tags());
    }

    /** Reads a record whose kind has been read from its key; empty for a kind that is not one of these. */
    static Optional<CoordinatorRecord> read(int kind, FieldReader key, @Nullable ByteBuffer value) {
        if (kind != GROUP && (kind < MEMBER || kind > TOPOLOGY)) {
            return Optional.empty();
        }
        String group = key.string();
        Optional<FieldReader> fields = Optional.ofNullable(value).map(StreamsRecordCodec::versioned);
        return Optional.of(
                switch (kind) {
                    case GROUP -> new StreamsRecord.GroupEpoch(group, fields.map(StreamsRecordCodec::epoch));
                    case MEMBER ->
                        new StreamsRecord.Joined(group, key.string(), fields.map(StreamsRecordCodec::member));
                    case TARGET_EPOCH ->
                        new StreamsRecord.TargetEpoch(
                                group,
                                fields.map(
                                        in -> new StreamsRecord.Computed(in.int32(), ConsumerEpochFormat.tagged(in))));
                    case TARGET -> new StreamsRecord.Targeted(group, key.string(), fields.map(TasksFormat::readTarget));
                    case CURRENT ->
                        new StreamsRecord.Assigned(group, key.string(), fields.map(TasksFormat::readAssignment));
                    default -> new StreamsRecord.TopologySet(group, fields.map(TopologyFormat::read));
                });
    }

    private static FieldReader versioned(ByteBuffer value) {
        FieldReader in = new FieldReader(value);
        int version = in.int16();
        if (version != VERSION) {
            throw new MalformedRecordException("a record of a streams group of version " + version);
        }
        return in;
    }

    private static StreamsRecord.Epoch epoch(FieldReader in) {
        int number = in.int32();
        long hash = in.int64();
        int[] ready = {-1};
        SortedMap<String, String> settings = new TreeMap<>();
        in.taggedFields(tag -> {
            if (tag == READY_TAG) {
                ready[0] = in.int32();
            } else if (tag == SETTINGS_TAG) {
                settings.putAll(TopologyFormat.readPairs(in));
            }
        });
        return new StreamsRecord.Epoch(number, hash, ready[0], settings);
    }

    private static StreamsMember member(FieldReader in) {
        return new StreamsMember(
                in.compactNullableString(),
                in.compactNullableString(),
                in.compactString(),
                in.compactString(),
                in.int32(),
                in.int32(),
                in.compactString(),
                endpoint(in),
                TopologyFormat.readPairs(in));
    }

    private static Optional<StreamsMember.Endpoint> endpoint(FieldReader in) {
        if (in.int8() != 1) {
            return Optional.empty();
        }
        StreamsMember.Endpoint endpoint = new StreamsMember.Endpoint(in.compactString(), in.int16() & 0xffff);
        in.taggedFields(tag -> {});
        return Optional.of(endpoint);
    }
}

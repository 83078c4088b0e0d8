package io.ottla.coordinators.group.state;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.consumer.ConsumerRecord;
import io.ottla.coordinators.group.state.share.ShareRecord;
import io.ottla.coordinators.group.state.streams.StreamsRecord;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.limits.heap.HeapBytes;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** About how much heap a group's members take: a classic group's by its state, and any other's by its records (safety rule X1). */
final class MemberSizes {
    static final long MEMBER_BYTES = 500;

    private static final int PROTOCOL_BYTES = 100;
    private static final int NAME_BYTES = 100;

    private static final int TOPIC_BYTES = 400;

    /** A member's target is held again as its assignment, and in an index. */
    private static final int PARTITION_BYTES = 150;

    private static final int TASK_BYTES = 400;

    /** The share coordinators hold a state for each, on any node. The group's user pays for it here. */
    private static final int SHARE_PARTITION_BYTES = 1_500;

    private final Map<Part, Long> sizes = new HashMap<>(0);
    private long bytes;

    private enum Kind {
        SUBSCRIPTION,
        TARGET,
        PATTERN,
        TOPOLOGY,
        STATES
    }

    /** What a later record replaces: that of one member or pattern, or of the group. */
    private record Part(Kind kind, String of) {}

    private record Size(Part part, long bytes) {
        Size(Kind kind, String of, Optional<Long> bytes) {
            this(new Part(kind, of), bytes.orElse(0L));
        }
    }

    long bytes() {
        return bytes;
    }

    void replay(CoordinatorRecord record) {
        size(record).ifPresent(size -> {
            bytes += growth(size);
            sizes.compute(size.part(), (same, before) -> size.bytes() == 0 ? null : size.bytes());
        });
    }

    /** What these records would add. */
    long growth(List<CoordinatorRecord> records) {
        long more = 0;
        for (CoordinatorRecord record : records) {
            more += size(record).map(this::growth).orElse(0L);
        }
        return more;
    }

    private long growth(Size size) {
        return size.bytes() - sizes.getOrDefault(size.part(), 0L);
    }

    private static Optional<Size> size(CoordinatorRecord record) {
        if (record instanceof ConsumerRecord consumer) {
            return Optional.ofNullable(ofConsumers(consumer));
        }
        if (record instanceof ShareRecord share) {
            return Optional.ofNullable(ofShare(share));
        }
        return Optional.ofNullable(record instanceof StreamsRecord streams ? ofStreams(streams) : null);
    }

    private static @Nullable Size ofConsumers(ConsumerRecord record) {
        return switch (record) {
            case ConsumerRecord.MemberSubscribed member ->
                new Size(
                        Kind.SUBSCRIPTION,
                        member.memberId(),
                        Optional.of(text(member.subscription())
                                + names(member.subscription().topicNames())));
            case ConsumerRecord.MemberRemoved member ->
                new Size(Kind.SUBSCRIPTION, member.memberId(), Optional.empty());
            case ConsumerRecord.MemberTargeted member ->
                new Size(Kind.TARGET, member.memberId(), Optional.of(partitions(member.target())));
            case ConsumerRecord.MemberTargetRemoved member ->
                new Size(Kind.TARGET, member.memberId(), Optional.empty());
            case ConsumerRecord.PatternResolved pattern ->
                new Size(
                        Kind.PATTERN,
                        pattern.pattern(),
                        Optional.of(names(pattern.resolved().topics())));
            case ConsumerRecord.PatternRemoved pattern -> new Size(Kind.PATTERN, pattern.pattern(), Optional.empty());
            default -> null;
        };
    }

    private static @Nullable Size ofShare(ShareRecord record) {
        return switch (record) {
            case ShareRecord.Subscribed member ->
                new Size(
                        Kind.SUBSCRIPTION,
                        member.memberId(),
                        member.value().map(one -> text(one) + names(one.topicNames())));
            case ShareRecord.Targeted member ->
                new Size(Kind.TARGET, member.memberId(), member.value().map(MemberSizes::partitions));
            case ShareRecord.States states ->
                new Size(
                        Kind.STATES,
                        "",
                        states.value()
                                .map(all -> (long) SHARE_PARTITION_BYTES
                                        * (all.initializing().size()
                                                + all.initialized().size())));
            default -> null;
        };
    }

    private static @Nullable Size ofStreams(StreamsRecord record) {
        return switch (record) {
            case StreamsRecord.Joined member ->
                new Size(Kind.SUBSCRIPTION, member.memberId(), member.value().map(one -> 2 * text(one)));
            case StreamsRecord.Targeted member ->
                new Size(
                        Kind.TARGET,
                        member.memberId(),
                        member.value()
                                .map(tasks -> (long) TASK_BYTES
                                        * (tasks.active().size()
                                                + tasks.standby().size()
                                                + tasks.warmup().size())));
            case StreamsRecord.TopologySet topology ->
                new Size(Kind.TOPOLOGY, "", topology.value().map(one -> 2 * text(one)));
            default -> null;
        };
    }

    private static long names(Collection<String> names) {
        return (long) NAME_BYTES * names.size();
    }

    private static long partitions(PartitionSet partitions) {
        return (long) TOPIC_BYTES * partitions.topics().size() + (long) PARTITION_BYTES * partitions.size();
    }

    /** The text of a record names all that it holds. */
    private static long text(Object record) {
        return HeapBytes.of(record.toString());
    }

    /** What a classic group's members have sent and were assigned. */
    static long of(ClassicGroup classic) {
        long bytes = (long) NAME_BYTES * classic.subscribedTopicCount();
        for (Member member : classic.members.all()) {
            bytes += names(member.id, member.clientId, member.instanceId)
                    + bytes(member.protocols)
                    + length(member.assignment);
        }
        for (String pendingId : classic.members.pending.keySet()) {
            bytes += MEMBER_BYTES + pendingId.length();
        }
        return bytes;
    }

    /** What a command would add to a classic group. */
    static long growth(ClassicGroup classic, CoordinatorCommand command) {
        if (command instanceof GroupCommand.Sync sync) {
            return classic.members.all().stream()
                    .mapToLong(member -> length(sync.assignments().get(member.id)) - length(member.assignment))
                    .sum();
        }
        if (command instanceof GroupCommand.Join join) {
            Member known = classic.members.find(join.memberId());
            return bytes(join.protocols())
                    + (known == null
                            ? MEMBER_BYTES + names(join.freshId(), join.clientId(), join.instanceId())
                            : -bytes(known.protocols));
        }
        return 0;
    }

    private static long length(@Nullable Bytes assignment) {
        return assignment == null ? 0 : assignment.get().length;
    }

    private static long names(String memberId, String clientId, Optional<String> instanceId) {
        return 2L
                * (memberId.length() + clientId.length() + instanceId.orElse("").length());
    }

    private static long bytes(List<JoinProtocol> protocols) {
        long bytes = 0;
        for (JoinProtocol protocol : protocols) {
            bytes += PROTOCOL_BYTES
                    + protocol.name().length()
                    + protocol.metadata().get().length;
        }
        return bytes;
    }
}

package io.ottla.streams.runtime.group;

import io.ottla.streams.assignment.StickyAssignment;
import io.ottla.streams.runtime.TaskMap;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;

/**
 * What a member is told in a rebalance. The fields are sent in this order.
 *
 * @param reason why the member is refused, or else why it gets only some kinds of tasks; usually empty
 * @param settled false while tasks wait for their old owners, which causes another rebalance
 * @param recipient the fingerprint of the member, or its incarnation in a refusal
 * @param leaderTopics a hash of the internal topics that the leader has created; empty if unknown
 * @param followUpMs the time at which the member asks for the next rebalance, or {@link #NEVER}
 */
public record Answer(
        Refusal refusal,
        String reason,
        StickyAssignment.Share share,
        TaskMap taskMap,
        boolean settled,
        String recipient,
        String leaderTopics,
        long followUpMs) {
    static final long NEVER = Long.MAX_VALUE;

    /** Why a member gets no tasks. */
    public enum Refusal {
        NONE,
        MISSING_SOURCE,
        TOPOLOGY,
        SHUTDOWN
    }

    static Answer refuse(Refusal refusal, @Nullable String reason, Join member) {
        return new Answer(
                refusal,
                String.valueOf(reason),
                new StickyAssignment.Share(),
                TaskMap.EMPTY,
                false,
                member.incarnation(),
                "",
                NEVER);
    }

    ByteBuffer encode() {
        return GroupText.write(
                refusal.name(),
                reason.replace('\n', ' '),
                GroupText.words(share.active()),
                GroupText.words(share.standby()),
                GroupText.words(share.warmup()),
                GroupText.words(taskMap.partitions().entrySet()),
                hosts(taskMap.active()),
                hosts(taskMap.standby()),
                Boolean.toString(settled),
                recipient,
                leaderTopics,
                Long.toString(followUpMs));
    }

    private static String hosts(Map<String, Set<TaskId>> hosts) {
        return GroupText.words(hosts.entrySet().stream()
                .map(host ->
                        host.getKey() + "=" + GroupText.words(host.getValue()).replace(' ', ','))
                .toList());
    }

    static Answer decode(ByteBuffer bytes) {
        Supplier<String> next = GroupText.read(bytes);
        return new Answer(
                Refusal.valueOf(next.get()),
                next.get(),
                new StickyAssignment.Share(
                        GroupText.tasks(next.get()), GroupText.tasks(next.get()), GroupText.tasks(next.get())),
                new TaskMap(
                        GroupText.pairs(next.get(), topic -> topic, Integer::valueOf),
                        GroupText.pairs(next.get(), host -> host, GroupText::tasks),
                        GroupText.pairs(next.get(), host -> host, GroupText::tasks)),
                Boolean.parseBoolean(next.get()),
                next.get(),
                next.get(),
                Long.parseLong(next.get()));
    }
}

package io.ottla.streams.runtime.group;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.streams.processor.TaskId;

/**
 * What a member tells the leader of a classic group. The fields are sent in this order.
 *
 * @param shutdown whether the member asks all to stop
 * @param offsets the sum of the changelog offsets of each task whose state the process holds
 * @param fingerprint changes when a restarted member needs a new assignment
 * @param incarnation differs for each start of a thread
 * @param tags the member's {@code client.tag.*} settings
 */
record Join(
        String process,
        String endpoint,
        Inputs inputs,
        boolean shutdown,
        Set<TaskId> standby,
        Map<TaskId, Long> offsets,
        String fingerprint,
        String incarnation,
        Map<String, String> tags,
        Standing standing) {
    /** What the member has learnt about its version. A later one counts for more. */
    enum Standing {
        /** The topics of the version have not been checked. */
        NEW,
        /** The topics exist and fit. */
        CHECKED,
        /** The group has run this version at the last rebalance. */
        RUNS
    }

    /** The offset sum of a running task. */
    static final long RUNNING = Long.MAX_VALUE;

    /** An offset sum beyond every changelog end. Only a running task reports more. */
    static final long CAUGHT_UP = RUNNING - 1;

    ByteBuffer encode() {
        return GroupText.write(
                process,
                endpoint,
                inputs.text(),
                Boolean.toString(shutdown),
                GroupText.words(standby),
                GroupText.words(offsets.entrySet()),
                fingerprint,
                incarnation,
                GroupText.words(tags.entrySet().stream()
                        .map(tag -> GroupText.escape(tag.getKey()) + "=" + GroupText.escape(tag.getValue()))
                        .toList()),
                standing.name());
    }

    static Join decode(ByteBuffer bytes) {
        Supplier<String> next = GroupText.read(bytes);
        return new Join(
                next.get(),
                next.get(),
                new Inputs(next.get()),
                Boolean.parseBoolean(next.get()),
                GroupText.tasks(next.get()),
                GroupText.pairs(next.get(), TaskId::parse, Long::valueOf),
                next.get(),
                next.get(),
                GroupText.pairs(next.get(), GroupText::unescape, GroupText::unescape),
                Standing.valueOf(next.get()));
    }
}

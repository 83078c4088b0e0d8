package io.ottla.coordinators.group.state;

import java.util.OptionalLong;

/** Finds expired offsets (KIP-211): those that have had no subscriber for the retention period. */
final class OffsetRetention {
    private final GroupMembership members;
    private final long retentionMs;

    OffsetRetention(GroupMembership members, long retentionMs) {
        this.members = members;
        this.retentionMs = retentionMs;
    }

    boolean isOver(String topic, CommittedOffset offset, long nowWallMs) {
        if (members.isSubscribedTo(topic)) {
            return false;
        }
        OptionalLong since = members.unusedSince(offset);
        if (since.isEmpty()) {
            return false;
        }
        return offset.expireTimestampMs() == CommittedOffset.NEVER
                ? nowWallMs - since.getAsLong() >= retentionMs
                : nowWallMs >= offset.expireTimestampMs();
    }
}

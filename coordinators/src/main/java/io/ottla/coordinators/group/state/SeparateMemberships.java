package io.ottla.coordinators.group.state;

import io.ottla.coordinators.group.state.share.ShareRecord;
import io.ottla.coordinators.group.state.streams.StreamsRecord;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Moment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@link SeparateMembership}s of one group. Each is made when a command or record first needs it; at most one is stored. */
final class SeparateMemberships {
    private final String groupId;
    private final SeparateContexts contexts;
    private final List<SeparateMembership> made = new ArrayList<>(0);
    private @Nullable ShareMembership shares;
    private @Nullable StreamsMembership streams;
    private @Nullable Moment started;

    SeparateMemberships(String groupId, SeparateContexts contexts) {
        this.groupId = groupId;
        this.contexts = contexts;
    }

    /** The group as a share group, whether it is one or not. */
    ShareMembership shares() {
        if (shares == null) {
            shares = add(new ShareMembership(groupId, contexts.shares(groupId)));
        }
        return shares;
    }

    /** The group as a streams group, whether it is one or not. */
    StreamsMembership streams() {
        if (streams == null) {
            streams = add(new StreamsMembership(groupId, contexts.streams(groupId)));
        }
        return streams;
    }

    private <M extends SeparateMembership> M add(M membership) {
        made.add(membership);
        if (started != null) {
            membership.start(started);
        }
        return membership;
    }

    /** The kind that the group is; null if it is none of these. */
    @Nullable
    SeparateMembership stored() {
        for (SeparateMembership membership : made) {
            if (membership.isStored()) {
                return membership;
            }
        }
        return null;
    }

    /** Replays a record if it is of one of these kinds, and returns whether it is. */
    boolean replay(CoordinatorRecord record) {
        if (record instanceof ShareRecord share) {
            shares().replay(share);
            return true;
        }
        if (record instanceof StreamsRecord ofStreams) {
            streams().group.replay(ofStreams);
            return true;
        }
        return false;
    }

    void start(Moment now) {
        started = now;
        made.forEach(membership -> membership.start(now));
    }

    void stop() {
        made.forEach(SeparateMembership::stop);
    }

    void refused() {
        made.forEach(SeparateMembership::refused);
    }

    boolean rest(List<CoordinatorRecord> records) {
        return made.stream().allMatch(membership -> membership.rest(records));
    }
}

package io.ottla.protocol.api.share;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.Feature;
import io.ottla.coordinators.group.GroupCoordinators;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.protocol.api.ClusterView;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The checks with which the APIs of share groups begin. */
final class ShareAccess {
    private static final int MAX_MEMBER_ID_CHARS = 36;

    private ShareAccess() {}

    static boolean isGroupId(String group) {
        return !group.isEmpty() && group.length() <= GroupCoordinators.MAX_GROUP_ID_CHARS;
    }

    /** Why an administrator may not do this with the group. */
    static Optional<GroupError> refusal(ClusterView cluster, Operation operation, String group) {
        if (Feature.SHARE_VERSION.level(cluster.image()) == 0) {
            return Optional.of(
                    GroupError.of(Errors.UNSUPPORTED_VERSION, "Share groups need share.version=1 or higher."));
        }
        if (!cluster.allows(operation, Resource.group(group))) {
            return Optional.of(new GroupError(Errors.GROUP_AUTHORIZATION_FAILED, Optional.empty()));
        }
        return isGroupId(group)
                ? Optional.empty()
                : Optional.of(GroupError.of(Errors.INVALID_GROUP_ID, "The group id is empty or too long."));
    }

    /** Why a member's request is refused. */
    static Optional<GroupError> refusal(ClusterView cluster, @Nullable String group, @Nullable String member) {
        Optional<GroupError> refusal = refusal(cluster, Operation.READ, group == null ? "" : group)
                .map(found -> found.error() == Errors.INVALID_GROUP_ID
                        ? new GroupError(Errors.INVALID_REQUEST, found.message())
                        : found);
        boolean named = member != null && !member.isEmpty() && member.length() <= MAX_MEMBER_ID_CHARS;
        return refusal.isPresent() || named
                ? refusal
                : Optional.of(GroupError.of(
                        Errors.INVALID_REQUEST,
                        "The member id must have 1 to " + MAX_MEMBER_ID_CHARS + " characters."));
    }
}

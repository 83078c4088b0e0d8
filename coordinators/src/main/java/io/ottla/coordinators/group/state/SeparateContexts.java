package io.ottla.coordinators.group.state;

import io.ottla.coordinators.group.state.share.ShareContext;
import io.ottla.coordinators.group.state.streams.StreamsContext;

/** Makes the environments of the kinds of groups that most groups never are. */
public interface SeparateContexts {
    /** The environment of a share group. */
    ShareContext shares(String groupId);

    /** The environment of a streams group. */
    StreamsContext streams(String groupId);
}

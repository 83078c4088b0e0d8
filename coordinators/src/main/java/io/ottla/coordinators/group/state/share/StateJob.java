package io.ottla.coordinators.group.state.share;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.share.state.StateRequest;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/**
 * Requests of a group to the share coordinators.
 *
 * @param partitions those that the requests are about
 * @param done told the result, after the group has noted it
 * @param failure not NONE if the job is called off, because the records that announce it were refused
 */
public record StateJob(
        String groupId,
        Kind kind,
        PartitionSet partitions,
        List<StateRequest> requests,
        Reply<Errors> done,
        Errors failure) {
    /** What a job is for. */
    public enum Kind {
        INITIALIZE,
        RESET,
        DELETE,
        /** Deletes all states, and then the group. */
        DELETE_GROUP
    }

    /** Whether a request with this answer has done its part. A creation is fenced where the state exists already. */
    public boolean isDoneBy(Errors answer) {
        return answer == Errors.NONE || (kind == Kind.INITIALIZE && answer == Errors.FENCED_STATE_EPOCH);
    }

    StateJob calledOff(Errors error) {
        return new StateJob(groupId, kind, partitions, List.of(), done, error);
    }
}

package io.ottla.coordinators.group.state;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.group.state.streams.StreamsAnswer;
import io.ottla.coordinators.group.state.streams.StreamsDescription;
import io.ottla.coordinators.group.state.streams.StreamsHeartbeat;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** A command that applies only to streams groups. */
public sealed interface StreamsGroupCommand extends GroupCommand {
    /** A member joins, says that it is alive, or leaves. The heartbeat has no {@link StreamsHeartbeat#fault}. */
    record Heartbeat(String groupId, StreamsHeartbeat ask, Reply<StreamsAnswer> reply) implements StreamsGroupCommand {
        @Override
        public String memberId() {
            return ask.memberId();
        }

        @Override
        public void refuse(Errors error) {
            reply.complete(StreamsAnswer.failed(error));
        }

        @Override
        public Outcome decideIn(Group group, Moment now) {
            return group.asStreamsGroup(ask.memberEpoch() == StreamsHeartbeat.JOIN)
                    .map(streams -> group.takeOver(streams.protocol.heartbeat(ask, reply, now)))
                    .orElseGet(() ->
                            Outcome.answer(reply, new StreamsAnswer.Refused(group.notOfKind(GroupListing.STREAMS))));
        }
    }

    /** Asks for the group's topology, members and tasks. */
    record Describe(String groupId, Reply<StreamsDescription> reply) implements StreamsGroupCommand {
        @Override
        public void refuse(Errors error) {
            reply.complete(StreamsDescription.refused(new GroupError(error, Optional.empty())));
        }

        @Override
        public Outcome decideIn(Group group, Moment now) {
            return Outcome.answer(
                    reply,
                    group.asStreamsGroup(false)
                            .map(streams -> streams.group.describe())
                            .orElseGet(() -> StreamsDescription.refused(group.notOfKind(GroupListing.STREAMS))));
        }

        @Override
        public boolean mostlyReads() {
            return true;
        }
    }
}

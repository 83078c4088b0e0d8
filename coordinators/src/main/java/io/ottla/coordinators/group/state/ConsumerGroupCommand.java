package io.ottla.coordinators.group.state;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.consumer.HeartbeatAnswer;
import io.ottla.coordinators.group.state.consumer.HeartbeatAsk;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import org.apache.kafka.common.protocol.Errors;

/** A command that applies only to groups of the consumer protocol. */
public sealed interface ConsumerGroupCommand extends GroupCommand {
    /** A member joins, says that it is alive, or leaves. */
    record Heartbeat(HeartbeatAsk ask, Reply<HeartbeatAnswer> reply) implements ConsumerGroupCommand {
        @Override
        public String groupId() {
            return ask.groupId();
        }

        @Override
        public String memberId() {
            return ask.memberId();
        }

        @Override
        public void refuse(Errors error) {
            reply.complete(HeartbeatAnswer.failed(error));
        }

        @Override
        public Outcome decideIn(Group group, Moment now) {
            return group.consumerHeartbeat(this, now);
        }
    }

    /** Asks what the group is and who is in it. */
    record Describe(String groupId, Reply<ConsumerGroupDescription> reply) implements ConsumerGroupCommand {
        @Override
        public void refuse(Errors error) {
            reply.complete(ConsumerGroupDescription.failed(error));
        }

        @Override
        public Outcome decideIn(Group group, Moment now) {
            return group.describeConsumers(this);
        }

        @Override
        public boolean mostlyReads() {
            return true;
        }
    }
}

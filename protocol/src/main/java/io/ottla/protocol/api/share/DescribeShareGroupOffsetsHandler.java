package io.ottla.protocol.api.share;

import io.ottla.actors.access.Operation;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.ShareGroupCommand;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.limits.conventions.OwnField;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.Countdown;
import io.ottla.protocol.api.RequestContext;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.protocol.ApiKeys;

/** DescribeShareGroupOffsets: the start offsets and lags of share groups, in the named partitions or in all that have a state. */
final class DescribeShareGroupOffsetsHandler
        implements ApiHandler<DescribeShareGroupOffsetsRequestData, DescribeShareGroupOffsetsResponseData> {
    private final Broker broker;

    DescribeShareGroupOffsetsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, 0, 1);
    }

    @Override
    public void handle(
            RequestContext context,
            DescribeShareGroupOffsetsRequestData request,
            Reply<DescribeShareGroupOffsetsResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        DescribeShareGroupOffsetsResponseData response = new DescribeShareGroupOffsetsResponseData();
        Countdown countdown = new Countdown(request.groups().size(), () -> reply.complete(response));
        for (var asked : request.groups()) {
            var group = new DescribeShareGroupOffsetsResponseGroup().setGroupId(asked.groupId());
            response.groups().add(group);
            ShareOffsetsOfGroup offsets = new ShareOffsetsOfGroup(
                    cluster, group, OwnField.of(asked, 1).isPresent(), countdown::came);
            Optional<GroupError> refusal = ShareAccess.refusal(cluster, Operation.DESCRIBE, asked.groupId());
            if (refusal.isPresent()) {
                offsets.refuse(refusal.get());
            } else if (asked.topics() == null) {
                broker.groups().tell(new ShareGroupCommand.Describe(asked.groupId(), offsets::describeAll));
            } else {
                asked.topics().forEach(topic -> offsets.add(topic.topicName(), topic.partitions()));
                offsets.describe();
            }
        }
    }
}

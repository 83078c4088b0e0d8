package io.ottla.protocol.api.share;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.ShareGroupCommand;
import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.group.state.share.ShareGroupDescription;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.AuthorizedOperations;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.Countdown;
import io.ottla.protocol.api.RequestContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** ShareGroupDescribe: share groups, their members and their assignments. */
final class ShareGroupDescribeHandler
        implements ApiHandler<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData> {
    private final Broker broker;

    ShareGroupDescribeHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.SHARE_GROUP_DESCRIBE, 1, 1);
    }

    @Override
    public void handle(
            RequestContext context,
            ShareGroupDescribeRequestData request,
            Reply<ShareGroupDescribeResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        List<DescribedGroup> groups = request.groupIds().stream()
                .map(id -> new DescribedGroup().setGroupId(id))
                .toList();
        Countdown countdown = new Countdown(
                groups.size(), () -> reply.complete(new ShareGroupDescribeResponseData().setGroups(groups)));
        for (DescribedGroup group : groups) {
            Reply<ShareGroupDescription> note = description -> {
                fill(group, description, cluster, request.includeAuthorizedOperations());
                countdown.came();
            };
            ShareAccess.refusal(cluster, Operation.DESCRIBE, group.groupId())
                    .map(ShareGroupDescription::refused)
                    .ifPresentOrElse(
                            note::complete,
                            () -> broker.groups().tell(new ShareGroupCommand.Describe(group.groupId(), note)));
        }
    }

    /** Who may not see an assigned topic is shown nothing of the group, because half an assignment would look like a whole one. */
    private static void fill(
            DescribedGroup group, ShareGroupDescription description, ClusterView cluster, boolean operations) {
        List<Member> members = description.members().stream()
                .map(member -> member(member, cluster))
                .toList();
        boolean seesAll = members.stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .allMatch(topic -> cluster.showsTopic(topic.topicName()));
        Optional<GroupError> refusal = seesAll
                ? description.refusal()
                : Optional.of(GroupError.of(
                        Errors.TOPIC_AUTHORIZATION_FAILED,
                        "The group reads a topic that the caller may not describe."));
        if (refusal.isPresent()) {
            group.setErrorCode(refusal.get().error().code())
                    .setErrorMessage(refusal.get().message().orElse(null));
            return;
        }
        group.setGroupState(description.state())
                .setGroupEpoch(description.epoch())
                .setAssignmentEpoch(description.targetEpoch())
                .setAssignorName(ShareGroupDescription.ASSIGNOR)
                .setMembers(members);
        if (operations) {
            group.setAuthorizedOperations(AuthorizedOperations.of(cluster.access(), Resource.group(group.groupId())));
        }
    }

    private static Member member(ShareGroupDescription.Member member, ClusterView cluster) {
        PartitionSet partitions = member.assignment().partitions();
        List<TopicPartitions> topics = partitions.topics().stream()
                .flatMap(id -> cluster.image().topics().topic(id).stream())
                .map(topic -> new TopicPartitions()
                        .setTopicId(topic.id())
                        .setTopicName(topic.name())
                        .setPartitions(Arrays.stream(partitions.partitions(topic.id()))
                                .boxed()
                                .toList()))
                .toList();
        return new Member()
                .setMemberId(member.id())
                .setRackId(member.subscription().rackId().orElse(null))
                .setMemberEpoch(member.assignment().memberEpoch())
                .setClientId(member.subscription().clientId())
                .setClientHost(member.subscription().clientHost())
                .setSubscribedTopicNames(List.copyOf(member.subscription().topicNames()))
                .setAssignment(new Assignment().setTopicPartitions(topics));
    }
}

package io.ottla.protocol.api.group;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.ConsumerGroupCommand;
import io.ottla.coordinators.group.state.ConsumerGroupDescription;
import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.consumer.ConsumerMember;
import io.ottla.coordinators.group.state.consumer.Subscription;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.AuthorizedOperations;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.Countdown;
import io.ottla.protocol.api.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** ConsumerGroupDescribe (KIP-848): groups, their members, and current and target assignments. */
final class ConsumerGroupDescribeHandler
        implements ApiHandler<ConsumerGroupDescribeRequestData, ConsumerGroupDescribeResponseData> {
    private static final byte CLASSIC_MEMBER = 0;
    private static final byte CONSUMER_MEMBER = 1;

    private final Broker broker;

    ConsumerGroupDescribeHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.CONSUMER_GROUP_DESCRIBE, 0, 1);
    }

    @Override
    public void handle(
            RequestContext context,
            ConsumerGroupDescribeRequestData request,
            Reply<ConsumerGroupDescribeResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        List<DescribedGroup> groups = request.groupIds().stream()
                .map(id -> new DescribedGroup().setGroupId(id))
                .toList();
        Countdown countdown = new Countdown(
                groups.size(), () -> reply.complete(new ConsumerGroupDescribeResponseData().setGroups(groups)));
        for (DescribedGroup group : groups) {
            ConsumerGroupCommand.Describe describe = new ConsumerGroupCommand.Describe(group.groupId(), description -> {
                fill(group, description, cluster, request.includeAuthorizedOperations());
                countdown.came();
            });
            if (!ConsumerGroupHeartbeatHandler.isEnabled(broker)) {
                describe.refuse(Errors.UNSUPPORTED_VERSION);
            } else if (group.groupId().isEmpty()) {
                describe.refuse(Errors.INVALID_GROUP_ID);
            } else if (cluster.allows(Operation.DESCRIBE, Resource.group(group.groupId()))) {
                broker.groups().tell(describe);
            } else {
                describe.refuse(Errors.GROUP_AUTHORIZATION_FAILED);
            }
        }
    }

    private static void fill(
            DescribedGroup group, ConsumerGroupDescription description, ClusterView cluster, boolean operations) {
        if (description.error() != Errors.NONE) {
            group.setErrorCode(description.error().code())
                    .setErrorMessage(description.message().orElse(null));
            return;
        }
        List<Member> members = new ArrayList<>();
        for (ConsumerGroupDescription.DescribedMember described : description.members()) {
            Member member = member(described, cluster);
            if (!maySeeAll(cluster, member)) {
                group.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                        .setErrorMessage(
                                "The group has described topic(s) that the client is not authorized to describe.");
                return;
            }
            members.add(member);
        }
        group.setGroupState(description.state())
                .setGroupEpoch(description.epoch())
                .setAssignmentEpoch(description.targetEpoch())
                .setAssignorName(description.assignor())
                .setMembers(members);
        if (operations) {
            group.setAuthorizedOperations(AuthorizedOperations.of(cluster.access(), Resource.group(group.groupId())));
        }
    }

    /**
     * What a member has or is to have counts, not what it names: a pattern names nothing, and a name may be that of no topic. Who
     * may not see one of them is shown nothing of the group, because half an assignment would look like a whole one.
     */
    private static boolean maySeeAll(ClusterView cluster, Member member) {
        return Stream.of(member.assignment(), member.targetAssignment())
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .allMatch(topic -> cluster.showsTopic(topic.topicName()));
    }

    private static Member member(ConsumerGroupDescription.DescribedMember described, ClusterView cluster) {
        ConsumerMember member = described.member();
        Subscription subscription = member.subscription();
        return new Member()
                .setMemberId(member.id())
                .setInstanceId(subscription.instanceId().orElse(null))
                .setRackId(subscription.rackId().orElse(null))
                .setMemberEpoch(member.current().memberEpoch())
                .setClientId(subscription.clientId())
                .setClientHost(subscription.clientHost())
                .setSubscribedTopicNames(List.copyOf(subscription.topicNames()))
                .setSubscribedTopicRegex(subscription.pattern().orElse(""))
                .setAssignment(assignment(member.current().held(), cluster))
                .setTargetAssignment(assignment(described.target(), cluster))
                .setMemberType(member.isClassic() ? CLASSIC_MEMBER : CONSUMER_MEMBER);
    }

    /** Partitions of topics that are no more are left out. */
    private static Assignment assignment(PartitionSet partitions, ClusterView cluster) {
        List<TopicPartitions> topics = new ArrayList<>();
        for (Uuid topic : partitions.topics()) {
            Optional<String> name = cluster.image().topics().name(topic);
            if (name.isPresent()) {
                List<Integer> numbers = new ArrayList<>();
                for (int partition : partitions.partitions(topic)) {
                    numbers.add(partition);
                }
                topics.add(new TopicPartitions()
                        .setTopicId(topic)
                        .setTopicName(name.get())
                        .setPartitions(numbers));
            }
        }
        return new Assignment().setTopicPartitions(topics);
    }
}

package io.ottla.protocol.api.streams;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.StreamsGroupCommand;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.group.state.streams.StreamsDescription;
import io.ottla.coordinators.group.state.streams.StreamsMember;
import io.ottla.coordinators.group.state.streams.Task;
import io.ottla.coordinators.group.state.streams.Tasks;
import io.ottla.coordinators.group.state.streams.Topology;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.AuthorizedOperations;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.Countdown;
import io.ottla.protocol.api.RequestContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopicInfo;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** StreamsGroupDescribe: streams groups with their topologies, members and tasks. */
final class StreamsGroupDescribeHandler
        implements ApiHandler<StreamsGroupDescribeRequestData, StreamsGroupDescribeResponseData> {
    /** The status of a description of the processors (KIP-1331), which only a plugin of Kafka's broker stores. */
    private static final byte NOT_STORED = 1;

    private final Broker broker;

    StreamsGroupDescribeHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.STREAMS_GROUP_DESCRIBE, 0, 1);
    }

    @Override
    public void handle(
            RequestContext context,
            StreamsGroupDescribeRequestData request,
            Reply<StreamsGroupDescribeResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        List<DescribedGroup> groups = request.groupIds().stream()
                .map(id -> new DescribedGroup().setGroupId(id))
                .toList();
        Countdown countdown = new Countdown(
                groups.size(), () -> reply.complete(new StreamsGroupDescribeResponseData().setGroups(groups)));
        for (DescribedGroup group : groups) {
            Reply<StreamsDescription> note = description -> {
                description
                        .refusal()
                        .or(() -> StreamsAccess.hidden(
                                cluster, description.topology().topics()))
                        .ifPresentOrElse(
                                refusal -> group.setErrorCode(refusal.error().code())
                                        .setErrorMessage(refusal.message().orElse(null)),
                                () -> fill(group, description, context.version(), request, cluster));
                countdown.came();
            };
            StreamsAccess.refusal(cluster, Operation.DESCRIBE, group.groupId())
                    .or(() -> group.groupId().isEmpty()
                            ? Optional.of(GroupError.of(Errors.INVALID_GROUP_ID, "The group id is empty."))
                            : Optional.empty())
                    .map(StreamsDescription::refused)
                    .ifPresentOrElse(
                            note::complete,
                            () -> broker.groups().tell(new StreamsGroupCommand.Describe(group.groupId(), note)));
        }
    }

    private static void fill(
            DescribedGroup group,
            StreamsDescription description,
            int version,
            StreamsGroupDescribeRequestData request,
            ClusterView cluster) {
        group.setGroupState(description.state())
                .setGroupEpoch(description.epoch())
                .setAssignmentEpoch(description.targetEpoch())
                .setTopology(new StreamsGroupDescribeResponseData.Topology()
                        .setEpoch(description.topology().epoch())
                        .setSubtopologies(description.topology().subtopologies().stream()
                                .map(StreamsGroupDescribeHandler::part)
                                .toList()))
                .setMembers(description.members().stream()
                        .map(StreamsGroupDescribeHandler::member)
                        .toList());
        if (version >= 1) {
            group.setAssignorName(StreamsDescription.ASSIGNOR);
        }
        if (request.includeTopologyDescription()) {
            group.setTopologyDescriptionStatus(NOT_STORED);
        }
        if (request.includeAuthorizedOperations()) {
            group.setAuthorizedOperations(AuthorizedOperations.of(cluster.access(), Resource.group(group.groupId())));
        }
    }

    private static Subtopology part(Topology.Subtopology part) {
        return new Subtopology()
                .setSubtopologyId(part.id())
                .setSourceTopics(part.sources())
                .setRepartitionSinkTopics(part.repartitionSinks())
                .setRepartitionSourceTopics(topics(part.repartitionSources()))
                .setStateChangelogTopics(topics(part.changelogs()));
    }

    private static List<TopicInfo> topics(List<Topology.InternalTopic> topics) {
        return topics.stream()
                .map(topic -> new TopicInfo()
                        .setName(topic.name())
                        .setPartitions(topic.partitions())
                        .setReplicationFactor((short) topic.replicationFactor())
                        .setTopicConfigs(pairs(topic.configs())))
                .toList();
    }

    private static Member member(StreamsDescription.Member member) {
        StreamsMember traits = member.traits();
        return new Member()
                .setMemberId(member.id())
                .setMemberEpoch(member.current().memberEpoch())
                .setInstanceId(traits.instanceId().orElse(null))
                .setRackId(traits.rackId().orElse(null))
                .setClientId(traits.clientId())
                .setClientHost(traits.clientHost())
                .setTopologyEpoch(traits.topologyEpoch())
                .setProcessId(traits.processId())
                .setUserEndpoint(traits.endpoint()
                        .map(at -> new Endpoint().setHost(at.host()).setPort(at.port()))
                        .orElse(null))
                .setClientTags(pairs(traits.tags()))
                .setTaskOffsets(offsets(member.progress().offsets()))
                .setTaskEndOffsets(offsets(member.progress().endOffsets()))
                .setAssignment(assignment(member.current().assigned()))
                .setTargetAssignment(assignment(member.target()));
    }

    private static List<KeyValue> pairs(Map<String, String> pairs) {
        return pairs.entrySet().stream()
                .map(pair -> new KeyValue().setKey(pair.getKey()).setValue(pair.getValue()))
                .toList();
    }

    private static List<TaskOffset> offsets(Map<Task, Long> offsets) {
        return offsets.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> new TaskOffset()
                        .setSubtopologyId(entry.getKey().subtopology())
                        .setPartition(entry.getKey().partition())
                        .setOffset(entry.getValue()))
                .toList();
    }

    private static Assignment assignment(Tasks tasks) {
        return new Assignment()
                .setActiveTasks(ids(tasks.active()))
                .setStandbyTasks(ids(tasks.standby()))
                .setWarmupTasks(ids(tasks.warmup()));
    }

    private static List<TaskIds> ids(SortedSet<Task> tasks) {
        return Task.bySubtopology(tasks).entrySet().stream()
                .map(entry -> new TaskIds().setSubtopologyId(entry.getKey()).setPartitions(entry.getValue()))
                .toList();
    }
}

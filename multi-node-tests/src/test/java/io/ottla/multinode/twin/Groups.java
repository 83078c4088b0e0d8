package io.ottla.multinode.twin;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.utils.Utils;

/** The groups of a run. Each has at most one member, so no request waits for another and assignments leave no choice. */
final class Groups {
    static final int COUNT = 2;
    private static final int TIMEOUT_MS = 900_000;

    /** A member and its generation or epoch. */
    private record Membership(boolean classic, int epoch) {}

    private final Twin twin;
    private final String prefix;
    private final Map<Integer, Membership> members = new HashMap<>();

    Groups(Twin twin, String prefix) {
        this.twin = twin;
        this.prefix = prefix;
    }

    String id(int group) {
        return prefix + "group-" + group;
    }

    /** The generation or epoch of the group's member; without a member, one that a former member may believe in. */
    int epoch(int group) {
        return members.getOrDefault(group, new Membership(true, 1)).epoch();
    }

    void join(int group, String topic, boolean classic) {
        Membership member = members.get(group);
        if (member != null && member.classic() != classic) {
            leave(group);
        }
        int epoch = classic ? joinClassic(group, topic) : heartbeat(group, topic);
        members.put(group, new Membership(classic, epoch));
        describe(group);
    }

    private int heartbeat(int group, String topic) {
        String memberId = id(group) + "-member";
        twin.sides().forEach(side -> side.names().memberJoined(id(group), memberId));
        return twin.ask(
                        ConsumerGroupHeartbeatResponseData.class,
                        1,
                        names -> new ConsumerGroupHeartbeatRequestData()
                                .setGroupId(id(group))
                                .setMemberId(memberId)
                                .setMemberEpoch(members.containsKey(group) ? epoch(group) : 0)
                                .setRebalanceTimeoutMs(TIMEOUT_MS)
                                .setSubscribedTopicNames(List.of(topic))
                                .setTopicPartitions(List.of()))
                .memberEpoch();
    }

    private int joinClassic(int group, String topic) {
        String id = id(group);
        if (!members.containsKey(group)) {
            twin.same("", twin.each(side -> {
                Response<JoinGroupResponseData> refused =
                        side.call(JoinGroupResponseData.class, 9, join(id, "", topic));
                side.names().memberJoined(id, refused.data().memberId());
                return refused;
            }));
        }
        int generation = twin.ask(JoinGroupResponseData.class, 9, names -> join(id, names.memberId(id), topic))
                .generationId();
        byte[] assignment = Utils.toArray(ConsumerProtocol.serializeAssignment(
                new ConsumerPartitionAssignor.Assignment(List.of(new TopicPartition(topic, 0)))));
        twin.ask(
                SyncGroupResponseData.class,
                5,
                names -> new SyncGroupRequestData()
                        .setGroupId(id)
                        .setMemberId(names.memberId(id))
                        .setGenerationId(generation)
                        .setProtocolType("consumer")
                        .setProtocolName("range")
                        .setAssignments(List.of(new SyncGroupRequestAssignment()
                                .setMemberId(names.memberId(id))
                                .setAssignment(assignment))));
        return generation;
    }

    private static JoinGroupRequestData join(String id, String memberId, String topic) {
        JoinGroupRequestData request = new JoinGroupRequestData()
                .setGroupId(id)
                .setMemberId(memberId)
                .setProtocolType("consumer")
                .setSessionTimeoutMs(TIMEOUT_MS)
                .setRebalanceTimeoutMs(TIMEOUT_MS);
        ByteBuffer subscription =
                ConsumerProtocol.serializeSubscription(new ConsumerPartitionAssignor.Subscription(List.of(topic)));
        request.protocols()
                .add(new JoinGroupRequestProtocol().setName("range").setMetadata(Utils.toArray(subscription)));
        return request;
    }

    void leave(int group) {
        String id = id(group);
        Membership member = members.remove(group);
        if (member == null || member.classic()) {
            twin.ask(
                    LeaveGroupResponseData.class,
                    5,
                    names -> new LeaveGroupRequestData()
                            .setGroupId(id)
                            .setMembers(List.of(
                                    new LeaveGroupRequestData.MemberIdentity().setMemberId(names.memberId(id)))));
        } else {
            twin.ask(
                    ConsumerGroupHeartbeatResponseData.class,
                    1,
                    names -> new ConsumerGroupHeartbeatRequestData()
                            .setGroupId(id)
                            .setMemberId(names.memberId(id))
                            .setMemberEpoch(-1));
        }
        describe(group);
    }

    void delete(int group) {
        twin.ask(
                DeleteGroupsResponseData.class,
                3,
                names -> new DeleteGroupsRequestData().setGroupsNames(List.of(id(group))));
        describe(group);
    }

    /** Compares how a group is described in both protocols, and how it is listed. */
    void describe(int group) {
        List<String> ids = List.of(id(group));
        twin.ask(
                DescribeGroupsResponseData.class,
                6,
                names -> new DescribeGroupsRequestData().setGroups(ids).setIncludeAuthorizedOperations(true));
        twin.ask(
                ConsumerGroupDescribeResponseData.class,
                1,
                names -> new ConsumerGroupDescribeRequestData().setGroupIds(ids).setIncludeAuthorizedOperations(true));
        twin.same("", twin.each(side -> {
            Response<ListGroupsResponseData> listed =
                    side.call(ListGroupsResponseData.class, 5, new ListGroupsRequestData());
            listed.data().groups().removeIf(other -> !ids.contains(other.groupId()));
            return listed;
        }));
    }
}

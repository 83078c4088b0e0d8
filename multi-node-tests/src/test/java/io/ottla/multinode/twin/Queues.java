package io.ottla.multinode.twin;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * A share group on a topic of its own, whose records fail at their second delivery. Its members keep their sessions, and no lock
 * expires. A second group has a member that only joins and leaves.
 */
final class Queues {
    /** The number of the run's topic that is the queue. */
    static final int TOPIC = 2;

    static final int MEMBERS = 3;
    private static final byte RELEASE = 2;
    private static final byte RENEW = 4;

    private final Twin twin;
    private final Topics topics;
    private final String group;
    private final Map<Integer, Member> members = new TreeMap<>();
    private boolean prepared;

    private static final class Member {
        final String id;
        final Map<Side, Integer> epochs = new IdentityHashMap<>();
        final TreeSet<Long> held = new TreeSet<>();

        Member(int number) {
            this.id = "worker-" + number;
        }

        int nextEpoch(Side side) {
            return epochs.merge(side, 1, Integer::sum) - 1;
        }
    }

    Queues(Twin twin, Topics topics, String prefix) {
        this.twin = twin;
        this.topics = topics;
        this.group = prefix + "workers";
    }

    private String topic() {
        return topics.get(TOPIC).name;
    }

    /** Creates the group, and waits until its state is loaded. False if the run has no queue. */
    private boolean prepare() {
        if (!prepared && topics.get(TOPIC).partitions > 0) {
            prepared = true;
            twin.ask(IncrementalAlterConfigsResponseData.class, 1, names -> {
                IncrementalAlterConfigsRequestData request =
                        Requests.changeSetting(group, OpType.SET, "share.delivery.count.limit", "2");
                request.resources().iterator().next().setResourceType(ConfigResource.Type.GROUP.id());
                return request;
            });
            Witnesses.awaitMetadata(twin);
            var start = new AlterShareGroupOffsetsRequestData().setGroupId(group);
            start.topics()
                    .add(new AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic()
                            .setTopicName(topic())
                            .setPartitions(List.of(
                                    new AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition())));
            twin.ask(AlterShareGroupOffsetsResponseData.class, 0, names -> start);
        }
        if (prepared && members.isEmpty()) {
            twin.each(side -> side.await(
                    "load a share group's state", () -> progress(side), partition -> partition.startOffset() >= 0));
        }
        return prepared;
    }

    /** A broker that has not loaded the share partition yet answers without records, and is asked again. */
    void take(Operation.Take take) {
        if (!prepare()) {
            return;
        }
        Member member = members.computeIfAbsent(take.member(), Member::new);
        Twin.Both<List<String>> first = twin.each(side -> fetch(side, member, take, 0));
        boolean some = !first.kafka().isEmpty() || !first.ottla().isEmpty();
        Difference.check(
                "what " + member.id + " acquires",
                some && first.kafka().isEmpty() ? fetch(twin.kafka(), member, take, 20_000) : first.kafka(),
                some && first.ottla().isEmpty() ? fetch(twin.ottla(), member, take, 20_000) : first.ottla());
    }

    /** A line for each acquired offset and for each batch that is sent. */
    private List<String> fetch(Side side, Member member, Operation.Take take, int maxWaitMs) {
        var wanted =
                new ShareFetchRequestData.FetchTopic().setTopicId(side.names().topicId(topic()));
        wanted.partitions().add(new ShareFetchRequestData.FetchPartition());
        ShareFetchRequestData request = new ShareFetchRequestData()
                .setGroupId(group)
                .setMemberId(member.id)
                .setShareSessionEpoch(member.nextEpoch(side))
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(1)
                .setMaxBytes(1 << 20)
                .setMaxRecords(take.exactly() > 0 ? take.exactly() : 1_000)
                .setBatchSize(1_000)
                .setShareAcquireMode((byte) (take.exactly() > 0 ? 1 : 0));
        request.topics().add(wanted);
        Response<ShareFetchResponseData> response = side.call(ShareFetchResponseData.class, 2, request);
        List<String> lines =
                new ArrayList<>(response.errors().stream().map(Errors::name).toList());
        response.data()
                .responses()
                .forEach(answer -> answer.partitions().forEach(partition -> {
                    partition
                            .acquiredRecords()
                            .forEach(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                                    .forEach(offset -> {
                                        member.held.add(offset);
                                        lines.add("offset " + offset + " in delivery " + range.deliveryCount() + " for "
                                                + response.data().acquisitionLockTimeoutMs() + " ms");
                                    }));
                    ((MemoryRecords) partition.records())
                            .batches()
                            .forEach(batch -> lines.add("batch " + batch.baseOffset() + " to " + batch.lastOffset()));
                }));
        return lines;
    }

    /** The speaker acknowledges neighbouring records that the holder has. The two may differ. */
    void settle(Operation.Settle settle) {
        Member holder = members.get(settle.holder());
        Member speaker = members.get(settle.speaker());
        if (holder == null || speaker == null || holder.held.isEmpty()) {
            return;
        }
        long first = List.copyOf(holder.held).get(settle.skipped() % holder.held.size());
        List<Byte> types = new ArrayList<>();
        while (types.size() < settle.types().size() && holder.held.contains(first + types.size())) {
            types.add(settle.types().get(types.size()).byteValue());
        }
        acknowledge(speaker, first, types);
    }

    private void acknowledge(Member member, long first, List<Byte> types) {
        Twin.Both<Set<Errors>> errors = twin.each(side -> {
            var named = new ShareAcknowledgeRequestData.AcknowledgeTopic()
                    .setTopicId(side.names().topicId(topic()));
            named.partitions()
                    .add(new ShareAcknowledgeRequestData.AcknowledgePartition()
                            .setAcknowledgementBatches(List.of(new ShareAcknowledgeRequestData.AcknowledgementBatch()
                                    .setFirstOffset(first)
                                    .setLastOffset(first + types.size() - 1)
                                    .setAcknowledgeTypes(types))));
            ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData()
                    .setGroupId(group)
                    .setMemberId(member.id)
                    .setShareSessionEpoch(member.nextEpoch(side))
                    .setIsRenewAck(types.contains(RENEW));
            request.topics().add(named);
            return side.call(ShareAcknowledgeResponseData.class, 2, request).errors();
        });
        Difference.check(
                "the answer to " + types + " from offset " + first,
                List.of(errors.kafka().toString()),
                List.of(errors.ottla().toString()));
        for (int i = 0; i < types.size() && errors.kafka().isEmpty(); i++) {
            if (types.get(i) != RENEW) {
                member.held.remove(first + i);
            }
        }
    }

    /** Releases every record, because a broker that stops may or may not store the end of a session. */
    void beforeRestart() {
        members.values()
                .forEach(member ->
                        List.copyOf(member.held).forEach(offset -> acknowledge(member, offset, List.of(RELEASE))));
        members.clear();
    }

    /** Kafka's start offset is one write behind, so only the lag is compared. */
    void readBack() {
        if (prepare()) {
            twin.sameLines("the lag", side -> List.of("lag " + progress(side).lag()));
        }
    }

    private DescribeShareGroupOffsetsResponsePartition progress(Side side) {
        var request = new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(group)
                        .setTopics(null)));
        return side.call(DescribeShareGroupOffsetsResponseData.class, 1, request)
                .data()
                .groups()
                .get(0)
                .topics()
                .get(0)
                .partitions()
                .get(0);
    }

    /** A member joins a group of its own, gets the topic, is described and leaves. The group is then deleted. */
    void visit(Operation.VisitQueue visit) {
        if (topics.get(TOPIC).partitions == 0) {
            return;
        }
        String visited = group + "-visited-" + visit.number();
        Supplier<ShareGroupHeartbeatRequestData> join = () -> new ShareGroupHeartbeatRequestData()
                .setGroupId(visited)
                .setMemberId("visitor")
                .setSubscribedTopicNames(List.of(topic()));
        twin.ask(ShareGroupHeartbeatResponseData.class, 1, names -> join.get().setMemberEpoch(7));
        twin.ask(ShareGroupHeartbeatResponseData.class, 1, names -> join.get());
        twin.each(side -> side.await(
                "assign a share partition",
                () -> side.call(ShareGroupHeartbeatResponseData.class, 1, join.get())
                        .data()
                        .assignment(),
                assignment -> !assignment.topicPartitions().isEmpty()));
        twin.ask(ShareGroupHeartbeatResponseData.class, 1, names -> join.get().setMemberEpoch(7));
        twin.ask(
                DeleteGroupsResponseData.class,
                2,
                names -> new DeleteGroupsRequestData().setGroupsNames(List.of(visited)));
        twin.ask(
                ShareGroupDescribeResponseData.class,
                1,
                names -> new ShareGroupDescribeRequestData().setGroupIds(List.of(visited)));
        twin.ask(ShareGroupHeartbeatResponseData.class, 1, names -> join.get().setMemberEpoch(-1));
        twin.ask(
                DeleteGroupsResponseData.class,
                2,
                names -> new DeleteGroupsRequestData().setGroupsNames(List.of(visited)));
        twin.ask(
                ShareGroupDescribeResponseData.class,
                1,
                names -> new ShareGroupDescribeRequestData().setGroupIds(List.of(visited)));
    }
}

package io.ottla.protocol.api.share;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.coordinators.delivery.state.QueueFigures;
import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.group.state.share.ShareGroupDescription;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.outbound.ShareTags;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Fills one group's part of a DescribeShareGroupOffsets response: start offsets from the share coordinators, lags from the leaders. */
final class ShareOffsetsOfGroup {
    private static final long LEADER_TIMEOUT_MS = 5_000;

    private final ClusterView cluster;
    private final Broker broker;
    private final DescribeShareGroupOffsetsResponseGroup group;
    private final boolean inDetail;
    private final Runnable done;
    private final List<Wanted> wanted = new ArrayList<>();
    private PartitionSet added = PartitionSet.EMPTY;

    private record Wanted(
            SharePartitionId id,
            TopicPartition partition,
            int leader,
            DescribeShareGroupOffsetsResponsePartition answer) {}

    /** With {@code inDetail}, the figures have the keys that jobs wait for, and the open dead letters. */
    ShareOffsetsOfGroup(
            ClusterView cluster, DescribeShareGroupOffsetsResponseGroup group, boolean inDetail, Runnable done) {
        this.inDetail = inDetail;
        this.cluster = cluster;
        this.broker = cluster.broker();
        this.group = group;
        this.done = done;
    }

    void refuse(GroupError refusal) {
        group.setTopics(List.of())
                .setErrorCode(refusal.error().code())
                .setErrorMessage(refusal.message().orElse(null));
        done.run();
    }

    /** Describes the partitions that have a state, as far as the caller may see them. An unknown group has none. */
    void describeAll(ShareGroupDescription description) {
        Optional<GroupError> refusal =
                description.refusal().filter(found -> found.error() != Errors.GROUP_ID_NOT_FOUND);
        if (refusal.isPresent()) {
            refuse(refusal.get());
            return;
        }
        added = description.added();
        PartitionSet all = description.initialized().plus(added);
        for (Uuid id : all.topics()) {
            cluster.image()
                    .topics()
                    .name(id)
                    .filter(cluster::listsTopic)
                    .ifPresent(name ->
                            add(name, Arrays.stream(all.partitions(id)).boxed().toList()));
        }
        describe();
    }

    void add(String name, List<Integer> partitions) {
        boolean shown = cluster.showsTopic(name);
        Optional<TopicImage> topic = cluster.image().topics().topic(name).filter(_ -> shown);
        var result = new DescribeShareGroupOffsetsResponseTopic()
                .setTopicName(name)
                .setTopicId(topic.map(TopicImage::id).orElse(Uuid.ZERO_UUID));
        group.topics().add(result);
        for (int number : partitions) {
            var answer = new DescribeShareGroupOffsetsResponsePartition()
                    .setPartitionIndex(number)
                    .setStartOffset(-1)
                    .setLag(-1)
                    .setErrorCode((shown ? Errors.NONE : Errors.TOPIC_AUTHORIZATION_FAILED).code());
            result.partitions().add(answer);
            topic.flatMap(found -> found.partition(number))
                    .ifPresent(partition -> wanted.add(new Wanted(
                            new SharePartitionId(group.groupId(), result.topicId(), number),
                            new TopicPartition(name, number),
                            partition.leader(),
                            answer)));
        }
    }

    /** Describes what was added. The high watermarks are read after the states, so that no lag is too small. */
    void describe() {
        List<StateRequest> requests = wanted.stream()
                .<StateRequest>map(one -> new StateRequest.Summarize(one.id()))
                .toList();
        broker.shares()
                .states()
                .callAll(requests)
                .thenApply(ShareOffsetsOfGroup::requireAll)
                .thenCompose(states -> highWatermarks().thenAccept(ends -> {
                    for (int i = 0; i < states.size(); i++) {
                        fill(
                                wanted.get(i).answer(),
                                states.get(i),
                                ends.get(wanted.get(i).partition()));
                    }
                }))
                .thenCompose(filled -> CompletableFuture.allOf(
                        wanted.stream()
                                .collect(Collectors.groupingBy(
                                        one -> one.partition().topic()))
                                .entrySet()
                                .stream()
                                .map(topic -> addFigures(topic.getKey(), topic.getValue()))
                                .toArray(CompletableFuture<?>[]::new)))
                .whenComplete((_, failure) -> {
                    if (failure == null) {
                        done.run();
                    } else {
                        refuse(new GroupError(Errors.COORDINATOR_NOT_AVAILABLE, Optional.empty()));
                    }
                });
    }

    /** Kafka's admin client drops a partition that has an error, so its caller would take the rest for the whole group. */
    private static List<StateAnswer> requireAll(List<StateAnswer> states) {
        if (states.stream().anyMatch(StateAnswer::isTransient)) {
            throw Errors.COORDINATOR_NOT_AVAILABLE.exception();
        }
        return states;
    }

    private CompletableFuture<?> addFigures(String topic, List<Wanted> partitions) {
        Map<Integer, QueueFigures> found = new ConcurrentHashMap<>();
        // A key is a part of a record.
        boolean showsKeys = inDetail && cluster.allows(Operation.READ, Resource.topic(topic));
        return CompletableFuture.allOf(partitions.stream()
                        .map(one -> figures(one)
                                .thenAccept(figures -> figures.ifPresent(known ->
                                        found.put(one.id().partition(), showsKeys ? known : known.withoutKeyNames()))))
                        .toArray(CompletableFuture<?>[]::new))
                .thenCompose(_ -> inDetail
                        ? broker.shares().letterDepths().of(group.groupId(), topic, found)
                        : CompletableFuture.completedFuture(Map.<Integer, Long>of()))
                .thenAccept(letters -> partitions.forEach(one -> Optional.ofNullable(
                                found.get(one.id().partition()))
                        .ifPresent(figures -> ShareTags.put(
                                        one.answer(),
                                        figures,
                                        letters.getOrDefault(one.id().partition(), -1L))
                                .setLag(figures.lag())
                                .setStartOffset(Math.max(0, one.answer().startOffset())))));
    }

    /** The leader counts, because it knows what retention has removed. */
    private CompletableFuture<Optional<QueueFigures>> figures(Wanted one) {
        boolean isAdded = added.contains(one.id().topicId(), one.id().partition());
        if (isAdded) {
            one.answer().setStartOffset(Math.max(0, one.answer().startOffset()));
        }
        return broker.shares()
                .figures(one.id(), isAdded, inDetail)
                .toCompletableFuture()
                .completeOnTimeout(Optional.empty(), LEADER_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    /** A partition whose leader does not answer has a start offset, and no lag. */
    private static void fill(DescribeShareGroupOffsetsResponsePartition answer, StateAnswer found, @Nullable Long end) {
        long start = found.state().startOffset();
        if (start >= 0) {
            answer.setStartOffset(start).setLeaderEpoch(found.state().leaderEpoch());
            answer.setLag(end == null ? -1 : Math.max(0, end - start - found.completeCount()));
        }
    }

    private CompletableFuture<Map<TopicPartition, Long>> highWatermarks() {
        Map<TopicPartition, Long> ends = new ConcurrentHashMap<>();
        Map<Integer, Set<TopicPartition>> elsewhere = new HashMap<>();
        for (Wanted one : wanted) {
            PartitionHandle here = broker.partitions().find(one.partition());
            PartitionView view = here == null ? null : here.leadingView();
            if (view != null) {
                ends.put(one.partition(), view.log().highWatermark());
            } else if (one.leader() != PartitionImage.NO_LEADER && one.leader() != broker.nodeId()) {
                elsewhere.computeIfAbsent(one.leader(), _ -> new HashSet<>()).add(one.partition());
            }
        }
        return CompletableFuture.allOf(elsewhere.entrySet().stream()
                        .map(node -> broker.shares()
                                .remote()
                                .highWatermarks(node.getKey(), node.getValue())
                                .thenAccept(ends::putAll)
                                .toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new))
                .orTimeout(LEADER_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .handle((_, failure) -> ends);
    }
}

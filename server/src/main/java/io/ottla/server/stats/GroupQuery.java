package io.ottla.server.stats;

import io.ottla.coordinators.delivery.state.QueueFigures;
import io.ottla.coordinators.group.state.ConsumerGroupCommand;
import io.ottla.coordinators.group.state.FetchedOffsets;
import io.ottla.coordinators.group.state.GroupCommand;
import io.ottla.coordinators.group.state.GroupListing;
import io.ottla.coordinators.group.state.ShareGroupCommand;
import io.ottla.coordinators.group.state.StreamsGroupCommand;
import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.share.ShareGroupDescription;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.protocol.Broker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * The questions to one group that this node coordinates, whatever its kind.
 *
 * @param members empty if the group has gone
 */
record GroupQuery(String group, CompletionStage<OptionalInt> members, CompletionStage<List<Position>> positions) {
    /** A committed offset or a share group's start offset, and how many records from there on are done with. A queue's leader may know better. */
    record Position(
            String group,
            TopicPartition partition,
            long offset,
            long finished,
            CompletionStage<Optional<QueueFigures>> figures,
            CompletionStage<Map<Integer, Long>> deadLetters) {}

    /** Asks, and does not wait. */
    static GroupQuery start(Broker broker, GroupListing listing) {
        String group = listing.groupId();
        if (listing.kind().equals(GroupListing.SHARE)) {
            CompletableFuture<ShareGroupDescription> described = new CompletableFuture<>();
            broker.groups().tell(new ShareGroupCommand.Describe(group, described::complete));
            return new GroupQuery(
                    group,
                    described.thenApply(found -> size(found.refusal().isEmpty(), found.members())),
                    described.thenCompose(found -> startOffsets(broker, group, found)));
        }
        CompletableFuture<FetchedOffsets> offsets = new CompletableFuture<>();
        broker.groups().tell(new GroupCommand.FetchOffsetsInUse(group, offsets::complete));
        CompletableFuture<OptionalInt> members = new CompletableFuture<>();
        broker.groups()
                .tell(
                        switch (listing.kind()) {
                            case GroupListing.CONSUMER ->
                                new ConsumerGroupCommand.Describe(
                                        group,
                                        found -> members.complete(size(found.error() == Errors.NONE, found.members())));
                            case GroupListing.STREAMS ->
                                new StreamsGroupCommand.Describe(
                                        group,
                                        found -> members.complete(
                                                size(found.refusal().isEmpty(), found.members())));
                            default ->
                                new GroupCommand.Describe(
                                        group,
                                        found -> members.complete(size(found.error() == Errors.NONE, found.members())));
                        });
        return new GroupQuery(
                group,
                members,
                offsets.thenApply(fetched -> fetched.offsets().entrySet().stream()
                        .map(commit -> new Position(
                                group,
                                commit.getKey(),
                                commit.getValue().offset(),
                                0,
                                CompletableFuture.completedFuture(Optional.empty()),
                                CompletableFuture.completedFuture(Map.of())))
                        .toList()));
    }

    private static OptionalInt size(boolean found, List<?> members) {
        return found ? OptionalInt.of(members.size()) : OptionalInt.empty();
    }

    /** None unless all share coordinators answer, because a partial sum of lags would look like progress. */
    private static CompletionStage<List<Position>> startOffsets(
            Broker broker, String group, ShareGroupDescription description) {
        PartitionSet added = description.added();
        PartitionSet initialized = description.initialized().plus(added);
        List<CompletionStage<Optional<QueueFigures>>> figures = new ArrayList<>();
        List<CompletionStage<Map<Integer, Long>>> letters = new ArrayList<>();
        List<TopicPartition> partitions = new ArrayList<>();
        List<StateRequest> requests = new ArrayList<>();
        for (Uuid id : initialized.topics()) {
            broker.metadata().image().topics().name(id).ifPresent(topic -> {
                Map<Integer, QueueFigures> found = new ConcurrentHashMap<>();
                List<CompletableFuture<?>> asked = new ArrayList<>();
                for (int number : initialized.partitions(id)) {
                    partitions.add(new TopicPartition(topic, number));
                    requests.add(new StateRequest.Summarize(new SharePartitionId(group, id, number)));
                    figures.add(broker.shares()
                            .figures(new SharePartitionId(group, id, number), added.contains(id, number), false));
                    asked.add(figures.getLast()
                            .thenAccept(known -> known.ifPresent(one -> found.put(number, one)))
                            .toCompletableFuture());
                }
                CompletionStage<Map<Integer, Long>> open = CompletableFuture.allOf(
                                asked.toArray(CompletableFuture<?>[]::new))
                        .thenCompose(_ -> broker.shares().letterDepths().of(group, topic, found));
                letters.addAll(Collections.nCopies(asked.size(), open));
            });
        }
        return broker.shares()
                .states()
                .callAll(requests)
                .thenApply(answers -> answers.stream().anyMatch(StateAnswer::isTransient)
                        ? List.of()
                        : IntStream.range(0, answers.size())
                                .mapToObj(i -> new Position(
                                        group,
                                        partitions.get(i),
                                        Math.max(
                                                answers.get(i).state().startOffset(),
                                                added.contains(
                                                                requests.get(i)
                                                                        .id()
                                                                        .topicId(),
                                                                partitions
                                                                        .get(i)
                                                                        .partition())
                                                        ? 0
                                                        : -1),
                                        Math.max(0, answers.get(i).completeCount()),
                                        figures.get(i),
                                        letters.get(i)))
                                .toList());
    }
}

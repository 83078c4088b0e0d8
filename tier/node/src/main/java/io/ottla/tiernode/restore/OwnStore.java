package io.ottla.tiernode.restore;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.tier.copy.Purge;
import io.ottla.tier.read.Loader;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.KeptCopy;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.state.CopyRules;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.TierContext;
import io.ottla.tiernode.status.StatusCollector;
import io.ottla.tiernode.status.TierStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/** Surveys what the store has of this cluster, and its journal or its logs have lost: records, whole topics, offsets and schemas. Blocks. */
record OwnStore(Execution on, StatusCollector statuses, Wish wish) {
    Optional<Survey> survey() throws IOException {
        TierContext context = on.context();
        TopicSurvey topics = new TopicSurvey(on, wish);
        Restorer restorer = topics.restorer(wish.topic().isEmpty());
        SavedStates states = new SavedStates(on.store(), on.keys());
        RestorePoint point = RestorePoint.of(states, "");
        List<Survey.Tiered> tiered = tiered(restorer);
        MetadataImage image = context.image();
        List<FoundTopic> unknown = restorer.all(
                restorer.unknownFolders(on.keys(), () -> context.image().tiers()), wish::includes);
        List<FoundTopic> ofLiving = Stream.concat(
                        unknown.stream(), topics.restorer(false).all(copyFolders(image), wish::includes).stream())
                .filter(one -> one.isBackup() && !CopyRules.isRewrittenAtStart(one.name()))
                .filter(one -> image.topics()
                        .topic(one.topicId())
                        .filter(topic ->
                                !context.isTiered(topic) && !topic.mirrorState().mirrored())
                        .isPresent())
                .toList();
        List<FoundTopic> forgotten = restorer.bestOf(unknown.stream()
                .filter(one -> one.retired().isEmpty() && !ofLiving.contains(one))
                .toList());
        if (wish.topic().isPresent()
                && context.tieredTopics(wish.topic()).isEmpty()
                && forgotten.isEmpty()
                && ofLiving.isEmpty()) {
            on.job().fail("topic", wish.topic().get(), "it is not tiered, and the store has nothing of it");
        }
        Map<TopicPartition, Long> now = TierContext.offsets(
                on.admin(),
                image.topics().all().stream()
                        .flatMap(one -> one.partitions().stream()
                                .filter(PartitionImage::hasLeader)
                                .map(partition -> new TopicPartition(one.name(), partition.partition())))
                        .toList(),
                OffsetSpec.latest(),
                TierContext.TIMEOUT);
        Map<TopicPartition, Long> starts =
                TierContext.offsets(on.admin(), now.keySet(), OffsetSpec.earliest(), TierContext.TIMEOUT);
        List<Survey.Copy> copies = new ArrayList<>();
        for (FoundTopic one : ofLiving) {
            copies.add(copy(one, starts, now));
        }
        Map<TopicPartition, Long> after = new HashMap<>(now);
        tiered.forEach(one -> raise(after, one.topic().name(), one.found()));
        copies.forEach(one -> raise(
                after,
                one.topic().name(),
                one.found().partitions().stream()
                        .filter(partition -> !one.differs().contains(partition.partition()))
                        .toList()));
        forgotten.forEach(one -> raise(after, one.name(), one.partitions()));
        Map<TopicIdPartition, Survey.Range> ranges = new HashMap<>();
        image.topics().all().stream()
                .flatMap(one -> TierContext.partitions(one).stream())
                .forEach(id -> ranges.put(id, new Survey.Range(0, after.getOrDefault(id.topicPartition(), 0L))));
        Optional<RestorePoint.Saved> ahead = point.between(now, after);
        Loader loader = new Loader(context.indexes(on.store()));
        List<Survey.Copy> filled = new ArrayList<>();
        for (Survey.Copy one : copies) {
            filled.add(
                    SourceOffsets.areIn(one.found(), loader)
                            ? new Survey.Copy(
                                    one.topic(), SourceOffsets.cut(one.found(), ahead), one.logs(), one.differs(), true)
                            : one);
        }
        List<Survey.Topic> created = new ArrayList<>();
        for (FoundTopic one : forgotten) {
            List<TierPointer> pointers =
                    (SourceOffsets.areIn(one, loader) ? SourceOffsets.cut(one, ahead) : one).pointers();
            created.add(topics.of(
                    point.withAdopted(one),
                    List.of(),
                    Optional.of(point.wholeUntil(one)),
                    change -> change.as(pointers, Optional.empty())));
        }
        List<Survey.Group> groups = ahead.isPresent()
                ? topics.groups(states, ahead.get().index(), (group, offset) -> Optional.of(offset))
                : List.of();
        // A second run could not tell that the groups are behind.
        if (!wish.acceptsLoss() && topics.refusesMembers(groups)) {
            return Optional.empty();
        }
        return Optional.of(new Survey(
                Survey.Here.of(context),
                wish,
                created,
                tiered,
                filled,
                ranges,
                new Survey.Groups(groups, true, ahead.isPresent()),
                Optional.empty(),
                new SchemaSurvey(on, states).ofOwn(wish)));
    }

    private static void raise(Map<TopicPartition, Long> ends, String topic, List<FoundPartition> found) {
        found.forEach(one -> ends.merge(
                new TopicPartition(topic, one.partition()), one.pointer().next(), Math::max));
    }

    /** The folders of the present copies and of the replaced ones. */
    private List<String> copyFolders(MetadataImage image) {
        TiersImage tiers = image.tiers();
        return Stream.concat(
                        tiers.backups().keySet().stream()
                                .flatMap(id -> tiers.storedAs(id).filter(copy -> !copy.equals(id)).stream()),
                        tiers.tombstones().entrySet().stream()
                                .filter(one -> one.getValue().kept().equals(Optional.of(Tombstone.Kept.REPLACED)))
                                .map(Map.Entry::getKey))
                .map(on.keys()::topic)
                .toList();
    }

    private Survey.Copy copy(FoundTopic found, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> now)
            throws IOException {
        TopicImage topic = on.context().image().topics().topic(found.topicId()).orElseThrow();
        Map<Integer, Survey.Range> logs = new HashMap<>();
        TierContext.partitions(topic).stream()
                .map(TopicIdPartition::topicPartition)
                .filter(now::containsKey)
                .forEach(one -> logs.put(
                        one.partition(), new Survey.Range(starts.getOrDefault(one, 0L), now.getOrDefault(one, 0L))));
        List<KeptCopy.Gap> gaps = KeptCopy.of(
                        found, on.context().indexes(on.store()), on.context().image())
                .gaps();
        return new Survey.Copy(
                topic,
                found,
                logs,
                IntStream.range(0, gaps.size())
                        .filter(number -> gaps.get(number) == KeptCopy.Gap.OTHER_RECORDS)
                        .boxed()
                        .collect(Collectors.toSet()),
                false);
    }

    private List<Survey.Tiered> tiered(Restorer restorer) throws IOException {
        Map<String, Map<Integer, TierStatus.PartitionRow>> rows =
                statuses.collect(wish.topic()).join().partitions().stream()
                        .collect(Collectors.groupingBy(
                                TierStatus.PartitionRow::topic,
                                Collectors.toMap(TierStatus.PartitionRow::partition, row -> row)));
        List<TopicImage> known = on.context().tieredTopics(wish.topic());
        Map<TopicIdPartition, FoundPartition> inStore = TierContext.lookAt(
                known,
                on.job(),
                id -> restorer.partition(on.keys().partition(id), id.partition())
                        .outline());
        List<Survey.Tiered> tiered = new ArrayList<>();
        for (TopicImage one : known) {
            String folder = on.keys().topic(one.id());
            if (on.hasOtherOwner(one)) {
                continue;
            }
            if (Purge.isMarked(on.store(), folder)) {
                on.job().fail("topic", one.name(), "the store says that it was deleted; delete it here too");
            } else {
                tiered.add(new Survey.Tiered(
                        one,
                        TierContext.partitions(one).stream()
                                .map(id -> Objects.requireNonNull(inStore.get(id)))
                                .toList(),
                        rows.getOrDefault(one.name(), Map.of()),
                        on.store()
                                .folders(folder)
                                .contains(String.valueOf(one.partitions().size()))));
            }
        }
        return tiered;
    }
}

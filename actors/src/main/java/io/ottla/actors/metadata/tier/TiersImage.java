package io.ottla.actors.metadata.tier;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * The metadata of tiered storage. Immutable.
 *
 * @param storeId empty until a node has reached a store
 * @param reachedBy the brokers that have found that store
 * @param cutOff the brokers for which it has not worked for a while
 * @param tombstones the deleted topics whose objects may remain
 * @param backups by the ids of topics. {@code topics} has the pointers of their copies
 */
public record TiersImage(
        Optional<String> storeId,
        PSet<Integer> reachedBy,
        PSet<Integer> cutOff,
        PMap<Uuid, TieredTopic> topics,
        PMap<Uuid, Tombstone> tombstones,
        PMap<Uuid, TopicBackup> backups) {
    /** Of a cluster without a store. */
    public static final TiersImage EMPTY = new TiersImage(
            Optional.empty(),
            HashTreePSet.empty(),
            HashTreePSet.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty());

    /** A topic's part; one that was never tiered is off and has no pointers. */
    public TieredTopic topic(Uuid id) {
        return topics.getOrDefault(id, TieredTopic.NEVER);
    }

    /** A topic's part in the backup. */
    public TopicBackup backup(Uuid id) {
        return backups.getOrDefault(id, TopicBackup.NONE);
    }

    /** The id under which the store gets a topic's records: its own if it is tiered, or else its copy's. */
    public Optional<Uuid> storedAs(Uuid id) {
        return topic(id).enabled()
                ? Optional.of(id)
                : backup(id).copy().map(Copy::id).filter(copy -> !copy.equals(id));
    }

    /** Whether a partition has yet to load records from the folder with this id. */
    public boolean isLoadedFrom(Uuid id) {
        return backups.values().stream()
                .flatMap(backup -> backup.loads().values().stream())
                .flatMap(load -> load.manifest().stream())
                .anyMatch(manifest -> manifest.key().contains("/" + id + "/"));
    }

    /** Whether the store works for this broker, as far as it has told. */
    public boolean serves(int broker) {
        return reachedBy.contains(broker) && !cutOff.contains(broker);
    }

    /** Whether any topic needs the store. */
    public boolean isInUse() {
        return topics.values().stream().anyMatch(TieredTopic::enabled)
                || backups.values().stream().anyMatch(backup -> !backup.loads().isEmpty());
    }

    /** The image after these events. */
    public TiersImage after(List<TierEvent> events) {
        TiersImage image = this;
        for (TierEvent event : events) {
            image = image.after(event);
        }
        return image;
    }

    private TiersImage after(TierEvent event) {
        return switch (event) {
            case TierEvent.PointerMoved moved -> {
                TieredTopic was = topic(moved.topicId());
                PMap<Integer, TierPointer> pointers = was.pointers().plus(moved.partition(), moved.pointer());
                yield with(moved.topicId(), new TieredTopic(was.enabled(), was.adopted(), was.origin(), pointers));
            }
            case TierEvent.TopicSwitched switched -> {
                TieredTopic was = topic(switched.topicId());
                yield with(
                        switched.topicId(),
                        new TieredTopic(switched.enabled(), was.adopted(), was.origin(), was.pointers()));
            }
            case TierEvent.FoldersAdopted adopted -> {
                TieredTopic was = topic(adopted.topicId());
                yield with(
                        adopted.topicId(),
                        new TieredTopic(was.enabled(), adopted.folders(), was.origin(), was.pointers()));
            }
            case TierEvent.TopicRestored restored -> {
                TieredTopic was = topic(restored.topicId());
                yield with(
                        restored.topicId(),
                        new TieredTopic(was.enabled(), was.adopted(), restored.origin(), was.pointers()));
            }
            case TierEvent.StoreBound bound ->
                new TiersImage(
                        Optional.of(bound.storeId()),
                        HashTreePSet.empty(),
                        HashTreePSet.empty(),
                        topics,
                        tombstones,
                        backups);
            case TierEvent.StoreReported reported -> {
                int id = reported.brokerId();
                yield new TiersImage(
                        storeId,
                        reported.found() ? reachedBy.plus(id) : reachedBy.minus(id),
                        cutOff,
                        topics,
                        tombstones,
                        backups);
            }
            case TierEvent.OutageReported outage -> {
                int id = outage.brokerId();
                yield new TiersImage(
                        storeId,
                        reachedBy,
                        outage.lasts() ? cutOff.plus(id) : cutOff.minus(id),
                        topics,
                        tombstones,
                        backups);
            }
            case TierEvent.TombstoneLeft left ->
                new TiersImage(
                        storeId,
                        reachedBy,
                        cutOff,
                        topics.minus(left.topicId()),
                        tombstones.plus(left.topicId(), new Tombstone(left.adopted(), left.pointers(), left.kept())),
                        backups);
            case TierEvent.TombstoneRemoved removed ->
                new TiersImage(storeId, reachedBy, cutOff, topics, tombstones.minus(removed.topicId()), backups);
            case TierEvent.BackupChanged changed -> {
                PMap<Integer, TierPointer> loads = backup(changed.topicId()).loads();
                yield with(changed.topicId(), new TopicBackup(changed.copy(), changed.origin(), loads));
            }
            case TierEvent.LoadChanged changed -> {
                TopicBackup was = backup(changed.topicId());
                PMap<Integer, TierPointer> loads = changed.load()
                        .map(load -> was.loads().plus(changed.partition(), load))
                        .orElseGet(() -> was.loads().minus(changed.partition()));
                yield with(changed.topicId(), new TopicBackup(was.copy(), was.origin(), loads));
            }
            default -> throw new IllegalStateException("no replay rule for " + event);
        };
    }

    private TiersImage with(Uuid id, TopicBackup backup) {
        return new TiersImage(
                storeId,
                reachedBy,
                cutOff,
                topics,
                tombstones,
                backup.equals(TopicBackup.NONE) ? backups.minus(id) : backups.plus(id, backup));
    }

    private TiersImage with(Uuid id, TieredTopic topic) {
        return new TiersImage(storeId, reachedBy, cutOff, topics.plus(id, topic), tombstones, backups);
    }

    /** The image after a topic's deletion, which leaves a tombstone if the topic was ever tiered. Its copy is kept. */
    public TiersImage withoutTopic(Uuid id) {
        TiersImage rest = backup(id)
                .copy()
                .map(copy -> after(tombstoneOf(copy.id(), Optional.of(Tombstone.Kept.DELETED))))
                .orElse(this);
        rest = rest.topics.containsKey(id) ? rest.after(tombstoneOf(id, Optional.empty())) : rest;
        return backups.containsKey(id) ? rest.with(id, TopicBackup.NONE) : rest;
    }

    /** The event that turns a topic or a copy into its tombstone. */
    public TierEvent tombstoneOf(Uuid id, Optional<Tombstone.Kept> kept) {
        return new TierEvent.TombstoneLeft(id, topic(id).adopted(), topic(id).pointers(), kept);
    }

    /** The image after a broker has left the cluster. */
    public TiersImage withoutBroker(int id) {
        return serves(id) || cutOff.contains(id)
                ? after(List.of(new TierEvent.StoreReported(id, false), new TierEvent.OutageReported(id, false)))
                : this;
    }

    /** The events that build this image from the empty one. */
    public List<TierEvent> snapshot() {
        List<TierEvent> events = new ArrayList<>();
        storeId.ifPresent(id -> events.add(new TierEvent.StoreBound(id)));
        reachedBy.forEach(broker -> events.add(new TierEvent.StoreReported(broker, true)));
        cutOff.forEach(broker -> events.add(new TierEvent.OutageReported(broker, true)));
        topics.forEach((id, topic) -> {
            events.add(new TierEvent.TopicSwitched(id, topic.enabled()));
            events.add(new TierEvent.FoldersAdopted(id, topic.adopted()));
            if (!topic.origin().isEmpty()) {
                events.add(new TierEvent.TopicRestored(id, topic.origin()));
            }
            topic.pointers().forEach((number, pointer) -> events.add(new TierEvent.PointerMoved(id, number, pointer)));
        });
        tombstones.forEach((id, left) ->
                events.add(new TierEvent.TombstoneLeft(id, left.adopted(), left.pointers(), left.kept())));
        backups.forEach((id, backup) -> {
            events.add(new TierEvent.BackupChanged(id, backup.copy(), backup.origin()));
            backup.loads()
                    .forEach((number, load) -> events.add(new TierEvent.LoadChanged(id, number, Optional.of(load))));
        });
        return events;
    }
}

package io.ottla.actors.controller.state;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.ForgottenCopies;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.Recoveries;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.security.ScramKeys;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.tier.Copy;
import io.ottla.actors.metadata.tier.TierEvent;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.actors.metadata.tier.TopicBackup;
import io.ottla.limits.level.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Decides the changes of the backup's metadata. */
final class BackupDecisions {

    private BackupDecisions() {}

    static List<MetadataEvent> events(MetadataImage image, int broker, TierChange change) {
        if (change instanceof TierChange.SwitchCopy wanted) {
            wanted.leaderEpoch()
                    .ifPresent(epoch -> requireLeader(image, broker, wanted.topicId(), wanted.partition(), epoch));
            List<TierEvent> switched = switched(image, wanted);
            boolean marks = wanted.forgotten() && !switched.isEmpty();
            return marks ? marking(image, switched, wanted.from().orElseThrow().id(), true) : changed(switched);
        } else if (change instanceof TierChange.Loaded loaded) {
            requireLeader(image, broker, loaded.topicId(), loaded.partition(), loaded.leaderEpoch());
            return changed(List.of(new TierEvent.LoadChanged(loaded.topicId(), loaded.partition(), Optional.empty())));
        } else if (change instanceof TierChange.Fill fill) {
            return filled(image, fill);
        } else if (change instanceof TierChange.Keep keep) {
            return marking(image, kept(image.tiers(), keep.id()), keep.id(), false);
        } else if (change instanceof TierChange.Erase erase) {
            return marking(image, erased(image.tiers(), erase.id()), erase.id(), false);
        }
        TierChange.RestoreUser user = (TierChange.RestoreUser) change;
        ScramMechanism mechanism = ScramMechanism.forMechanismName(user.mechanism());
        ScramKeys keys = image.allows(Capability.OLD_PASSWORDS)
                ? user.keys()
                : user.keys().withoutOld();
        return mechanism == null
                        || image.security().credential(user.name(), mechanism).isPresent()
                ? List.of()
                : List.of(new MetadataEvent.SecurityChanged(
                        new SecurityEvent.CredentialChanged(user.name(), mechanism, Optional.of(keys))));
    }

    private static List<MetadataEvent> marking(
            MetadataImage image, List<TierEvent> changes, Uuid copy, boolean forgotten) {
        return Stream.concat(changed(changes).stream(), ForgottenCopies.marked(image, copy, forgotten).stream())
                .toList();
    }

    private static List<TierEvent> switched(MetadataImage image, TierChange.SwitchCopy wanted) {
        Uuid topicId = wanted.topicId();
        TiersImage tiers = image.tiers();
        TopicBackup backup = tiers.backup(topicId);
        if (image.topics().topic(topicId).isEmpty()
                || !backup.copy().equals(wanted.from())
                || tiers.storeId().isEmpty()) {
            return List.of();
        }
        List<TierEvent> events = new ArrayList<>();
        wanted.from()
                .map(Copy::id)
                .filter(id -> !id.equals(topicId))
                .ifPresent(id -> events.add(tiers.tombstoneOf(id, Optional.of(Tombstone.Kept.REPLACED))));
        wanted.to()
                .map(Copy::id)
                .filter(id -> !id.equals(topicId))
                .ifPresent(id -> events.add(new TierEvent.TopicSwitched(id, true)));
        events.add(new TierEvent.BackupChanged(topicId, wanted.to(), backup.origin()));
        // The new copy gets nothing of a partition without a leader, whose log may be lost.
        TopicImage topic = image.topics().topic(topicId).orElseThrow();
        if (wanted.to().filter(copy -> !copy.id().equals(topicId)).isPresent()
                && image.allows(Capability.WHOLE_BACKUP)) {
            topic.partitions().stream()
                    .filter(one -> !one.hasLeader())
                    .forEach(one -> refill(tiers, topic, one.partition()).ifPresent(events::add));
        }
        return events;
    }

    private static List<MetadataEvent> filled(MetadataImage image, TierChange.Fill fill) {
        PartitionImage partition = image.topics()
                .topic(fill.topicId())
                .flatMap(topic -> topic.partition(fill.partition()))
                .orElseThrow(() ->
                        new CommandRejectedException(Errors.UNKNOWN_TOPIC_OR_PARTITION, "The partition is deleted."));
        return List.of(
                AfterRecovery.skipProducerIds(image),
                changed(List.of(new TierEvent.LoadChanged(fill.topicId(), fill.partition(), Optional.of(fill.copy()))))
                        .get(0),
                new MetadataEvent.LeaderEpochRaised(
                        fill.topicId(),
                        List.of(fill.partition()),
                        MirrorDraft.epochFarAbove(Math.max(fill.highestEpoch(), partition.leaderEpoch()))));
    }

    /** A tombstone without pointers owns every manifest of its folder. */
    private static List<TierEvent> kept(TiersImage tiers, Uuid id) {
        Tombstone known = tiers.tombstones()
                .getOrDefault(id, new Tombstone(List.of(), Map.of(), Optional.of(Tombstone.Kept.REPLACED)));
        return tiers.topics().containsKey(id)
                ? List.of()
                : List.of(new TierEvent.TombstoneLeft(id, known.adopted(), Map.of(), known.kept()));
    }

    private static List<TierEvent> erased(TiersImage tiers, Uuid id) {
        Tombstone tombstone = tiers.tombstones().get(id);
        if (tombstone == null || tombstone.kept().isEmpty()) {
            return List.of();
        }
        if (tiers.isLoadedFrom(id)) {
            throw new CommandRejectedException(Errors.INVALID_REQUEST, "A topic is still being loaded from this copy.");
        }
        return List.of(new TierEvent.TombstoneLeft(id, tombstone.adopted(), tombstone.pointers(), Optional.empty()));
    }

    /** A tiered topic that comes back takes its objects over. Any other leaves them to their tombstone. */
    static List<TierEvent> ofKept(MetadataImage image, Optional<Uuid> kept, boolean tiered) {
        if (kept.isPresent()
                && kept.map(image.tiers().tombstones()::get)
                        .flatMap(Tombstone::kept)
                        .isEmpty()) {
            throw new CommandRejectedException(
                    Errors.INVALID_REQUEST, "The copy was erased or brought back meanwhile.");
        }
        return kept.filter(id -> tiered).<TierEvent>map(TierEvent.TombstoneRemoved::new).stream()
                .toList();
    }

    static List<TierEvent> loads(TopicImage topic, TierChange.Restore restore) {
        List<TierPointer> pointers = restore.pointers();
        List<TierEvent> events = new ArrayList<>();
        events.add(new TierEvent.BackupChanged(
                topic.id(),
                Optional.empty(),
                Optional.of(new TopicBackup.Origin(
                        restore.origin().stream().findFirst().orElse(""),
                        pointers.get(0).next(),
                        restore.encrypted()))));
        for (int number = 0; number < pointers.size(); number++) {
            if (pointers.get(number).next() > 0) {
                events.add(new TierEvent.LoadChanged(topic.id(), number, Optional.of(pointers.get(number))));
            }
        }
        return events;
    }

    /** A leader that an operator elects uncleanly takes what it lacks from its copy before it serves (safety rule D6). A mirror has its source. The registry skips the ids that it may forget (D1). */
    static List<MetadataEvent> refills(MetadataImage image, List<PartitionChange> elections) {
        TiersImage tiers = image.tiers();
        List<TierEvent> loads = new ArrayList<>();
        boolean skipsSchemaIds = false;
        for (PartitionChange election : elections) {
            TopicImage topic = image.topics().topic(election.topicId()).orElseThrow();
            int number = election.partition();
            PartitionImage before = topic.partition(number).orElseThrow();
            skipsSchemaIds |=
                    !before.hasLeader() && topic.name().equals("_schemas") && image.allows(Capability.SAFE_STARTS);
            if (!before.hasLeader()
                    && (before.emptied().contains(election.leader()) || image.allows(Capability.WHOLE_BACKUP))) {
                refill(tiers, topic, number).ifPresent(loads::add);
            }
        }
        return skipsSchemaIds
                ? Stream.concat(changed(loads).stream(), Stream.of(Recoveries.withoutSchemas(image)))
                        .toList()
                : changed(loads);
    }

    private static Optional<TierEvent> refill(TiersImage tiers, TopicImage topic, int number) {
        return tiers.storedAs(topic.id())
                .filter(copy -> !copy.equals(topic.id())
                        && !topic.mirrorState().mirrored()
                        && tiers.backup(topic.id()).load(number).isEmpty())
                .map(copy -> tiers.topic(copy).pointer(number))
                .filter(pointer -> pointer.next() > 0)
                .map(pointer -> new TierEvent.LoadChanged(topic.id(), number, Optional.of(pointer)));
    }

    static List<MetadataEvent> paused(MetadataImage image, Uuid topicId, TierChange.Mirror mirror) {
        return new MirrorDraft(image.topics().topic(topicId).orElseThrow(), mirror.link(), mirror.sourceTopicId())
                .changeAll(MirrorImage.State.PAUSED, 1, state -> state.withSyncedAt(mirror.syncedAtMs()));
    }

    static void requireCopy(MetadataImage image, Uuid topicId, Uuid copyId) {
        if (image.tiers()
                .backup(topicId)
                .copy()
                .filter(copy -> copy.id().equals(copyId))
                .isEmpty()) {
            throw new CommandRejectedException(Errors.UNKNOWN_TOPIC_OR_PARTITION, "The topic has another copy by now.");
        }
    }

    static void requireLeader(MetadataImage image, int broker, Uuid topicId, int number, int leaderEpoch) {
        if (image.topics()
                .topic(topicId)
                .flatMap(topic -> topic.partition(number))
                .filter(partition -> partition.leader() == broker && partition.leaderEpoch() == leaderEpoch)
                .isEmpty()) {
            throw new CommandRejectedException(Errors.FENCED_LEADER_EPOCH, "The partition has a newer leader epoch.");
        }
    }

    private static List<MetadataEvent> changed(List<TierEvent> changes) {
        return changes.isEmpty() ? List.of() : List.of(new MetadataEvent.TiersChanged(changes));
    }
}

package io.ottla.actors.controller.state;

import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.controller.state.partition.TopicPlace;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierEvent;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TiersImage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** Decides the changes of tiered storage metadata that brokers ask for. */
final class TierDecisions {
    private final TopicDecisions topics;
    private final PartitionRules defaults;

    TierDecisions(TopicDecisions topics, PartitionRules defaults) {
        this.topics = topics;
        this.defaults = defaults;
    }

    Decision<AlterTiers.Result> alter(MetadataImage image, AlterTiers request, TierChange change) {
        try {
            if (image.node(request.brokerId())
                    .filter(broker -> broker.epoch() == request.brokerEpoch())
                    .isEmpty()) {
                throw new CommandRejectedException(Errors.STALE_BROKER_EPOCH, "Another process has this broker's id.");
            }
            return new Decision<>(events(image, request.brokerId(), change), new AlterTiers.Result(Errors.NONE, ""));
        } catch (CommandRejectedException refusal) {
            return new Decision<>(List.of(), new AlterTiers.Result(refusal.error(), refusal.words()));
        }
    }

    private List<MetadataEvent> events(MetadataImage image, int broker, TierChange change) {
        TiersImage tiers = image.tiers();
        return switch (change) {
            case TierChange.Publish publish -> publish(image, broker, publish);
            case TierChange.Advance advance -> {
                requireLeader(image, broker, advance.topicId(), advance.partition(), advance.leaderEpoch());
                TierPointer stored = tiers.topic(advance.topicId()).pointer(advance.partition());
                yield advance.start() <= stored.start() || stored.cut().isPresent()
                        ? List.of()
                        : moved(advance.topicId(), advance.partition(), stored.advancedTo(advance.start()));
            }
            case TierChange.BindStore bind -> bind(image, broker, bind);
            case TierChange.ReportStore report -> {
                boolean news = tiers.storeId().equals(Optional.of(report.storeId()))
                        && tiers.reachedBy().contains(broker) != report.found();
                yield news ? changed(new TierEvent.StoreReported(broker, report.found())) : List.of();
            }
            case TierChange.RemoveTombstone remove ->
                tiers.tombstones().containsKey(remove.topicId())
                        ? changed(new TierEvent.TombstoneRemoved(remove.topicId()))
                        : List.of();
            case TierChange.Restore restore -> restore(image, restore);
            case TierChange.SkipAhead skip -> AfterRecovery.skips(image, Instant.ofEpochMilli(skip.nowMs()));
            case TierChange.Adopt adopt -> adopt(image, adopt);
            case TierChange.TakeOver taken -> {
                tiered(image, taken.topicId(), 0);
                List<String> folders = Stream.concat(
                                tiers.topic(taken.topicId()).adopted().stream(), taken.folders().stream())
                        .distinct()
                        .toList();
                yield changed(new TierEvent.FoldersAdopted(taken.topicId(), folders));
            }
            case TierChange.Repair repair -> repair(image, repair);
            case TierChange.GiveWay stuck -> {
                requireLeader(image, broker, stuck.topicId(), stuck.partition(), stuck.leaderEpoch());
                yield new PartitionSweep(image, defaults)
                        .at(
                                List.of(new TopicPlace(stuck.topicId(), stuck.partition())),
                                PartitionDraft::leaderNeedsStore);
            }
            case TierChange.ReportOutage outage ->
                tiers.cutOff().contains(broker) == outage.lasts()
                        ? List.of()
                        : changed(new TierEvent.OutageReported(broker, outage.lasts()));
            default -> BackupDecisions.events(image, broker, change);
        };
    }

    /**
     * Commits a rebuilt manifest, and raises the leader epoch. The manifest then belongs to an earlier epoch, so the leader does not
     * mistake it for another cluster's.
     */
    private static List<MetadataEvent> repair(MetadataImage image, TierChange.Repair repair) {
        PartitionImage partition = tiered(image, repair.topicId(), repair.partition());
        TierPointer stored = image.tiers().topic(repair.topicId()).pointer(repair.partition());
        TierPointer repaired = repair.repaired();
        if (repaired.version() != stored.version() + 1
                || repaired.end() != stored.end()
                || stored.cut().isPresent()) {
            throw outdated(stored);
        }
        return List.of(
                moved(repair.topicId(), repair.partition(), stored.published(repaired))
                        .get(0),
                new MetadataEvent.LeaderEpochRaised(
                        repair.topicId(), List.of(repair.partition()), partition.leaderEpoch() + 1));
    }

    /** Commits a leader's new manifest by compare-and-set on its version. The store's end falls only by a cut (safety rules T1 and T6). */
    private static List<MetadataEvent> publish(MetadataImage image, int broker, TierChange.Publish publish) {
        Uuid storedAs = publish.copy().orElse(publish.topicId());
        TierPointer stored = image.tiers().topic(storedAs).pointer(publish.partition());
        TierPointer round = publish.round();
        if (stored.version() == round.version() && stored.manifest().equals(round.manifest())) {
            return List.of();
        }
        if (publish.copy().isPresent()) {
            BackupDecisions.requireCopy(image, publish.topicId(), storedAs);
            BackupDecisions.requireLeader(image, broker, publish.topicId(), publish.partition(), publish.leaderEpoch());
        } else {
            requireLeader(image, broker, publish.topicId(), publish.partition(), publish.leaderEpoch());
        }
        boolean endFits = stored.cut().map(cut -> round.end() <= cut).orElse(round.end() >= stored.end());
        if (round.version() != stored.version() + 1 || !endFits) {
            throw outdated(stored);
        }
        return moved(storedAs, publish.partition(), stored.published(round));
    }

    private static CommandRejectedException outdated(TierPointer stored) {
        return new CommandRejectedException(
                Errors.INVALID_UPDATE_VERSION,
                "The partition has version " + stored.version() + " and end " + stored.end() + " by now.");
    }

    private static void requireLeader(MetadataImage image, int broker, Uuid topicId, int number, int leaderEpoch) {
        tiered(image, topicId, number);
        BackupDecisions.requireLeader(image, broker, topicId, number, leaderEpoch);
    }

    private static PartitionImage tiered(MetadataImage image, Uuid topicId, int number) {
        return image.topics()
                .topic(topicId)
                .filter(topic -> image.tiers().topic(topicId).enabled())
                .flatMap(topic -> topic.partition(number))
                .orElseThrow(() -> new CommandRejectedException(
                        Errors.UNKNOWN_TOPIC_OR_PARTITION, "The partition is deleted, or not tiered."));
    }

    /** Makes the broker's store the cluster's (safety rule T12). A store is replaced only while nothing needs it. */
    private static List<MetadataEvent> bind(MetadataImage image, int broker, TierChange.BindStore bind) {
        if (!image.tiers().storeId().equals(bind.replaces()) || !TierSwitch.mayBind(image, broker)) {
            return List.of();
        }
        return changed(new TierEvent.StoreBound(bind.storeId()), new TierEvent.StoreReported(broker, true));
    }

    private List<MetadataEvent> restore(MetadataImage image, TierChange.Restore restore) {
        List<MetadataEvent> events = new ArrayList<>(topics.creation(image, restore.topic(), true));
        MetadataImage created = MetadataReplay.replay(image, events);
        TopicImage topic = created.topics().topic(restore.topic().name()).orElseThrow();
        boolean tiered = created.tiers().topic(topic.id()).enabled();
        if (topic.partitions().size() != restore.pointers().size()) {
            throw new CommandRejectedException(Errors.INVALID_REQUEST, "The manifests describe no tiered topic.");
        }
        List<TierEvent> changes = new ArrayList<>(BackupDecisions.ofKept(image, restore.kept(), tiered));
        changes.addAll(tiered ? adoption(topic, restore) : BackupDecisions.loads(topic, restore));
        events.add(new MetadataEvent.TiersChanged(changes));
        int deletedEpoch = image.topics().deletedEpochs().getOrDefault(topic.name(), 0);
        events.add(new MetadataEvent.LeaderEpochRaised(
                topic.id(),
                topic.partitions().stream().map(PartitionImage::partition).toList(),
                MirrorDraft.epochFarAbove(Math.max(restore.highestEpoch(), deletedEpoch))));
        restore.mirror()
                .ifPresent(mirror -> events.addAll(
                        BackupDecisions.paused(MetadataReplay.replay(image, events), topic.id(), mirror)));
        // The lost cluster may have had the same cluster id, and so the same producer ids.
        events.add(AfterRecovery.skipProducerIds(image));
        return events;
    }

    private static List<TierEvent> adoption(TopicImage topic, TierChange.Restore restore) {
        List<TierEvent> changes = new ArrayList<>();
        changes.add(new TierEvent.FoldersAdopted(topic.id(), restore.adopted()));
        if (!restore.origin().isEmpty()) {
            changes.add(new TierEvent.TopicRestored(topic.id(), restore.origin()));
        }
        for (int number = 0; number < restore.pointers().size(); number++) {
            TierPointer pointer = TierPointer.NONE.adopted(restore.pointers().get(number));
            changes.add(new TierEvent.PointerMoved(topic.id(), number, pointer));
        }
        return changes;
    }

    /** Adopts a newer manifest from the store. The new leader epoch makes the leader compare its log with the store. */
    private static List<MetadataEvent> adopt(MetadataImage image, TierChange.Adopt adopt) {
        PartitionImage partition = tiered(image, adopt.topicId(), adopt.partition());
        TierPointer stored = image.tiers().topic(adopt.topicId()).pointer(adopt.partition());
        if (stored.version() != adopt.version() || adopt.found().version() <= stored.version()) {
            throw outdated(stored);
        }
        return List.of(
                AfterRecovery.skipProducerIds(image),
                changed(new TierEvent.PointerMoved(adopt.topicId(), adopt.partition(), stored.adopted(adopt.found())))
                        .get(0),
                new MetadataEvent.LeaderEpochRaised(
                        adopt.topicId(),
                        List.of(adopt.partition()),
                        MirrorDraft.epochFarAbove(Math.max(adopt.highestEpoch(), partition.leaderEpoch()))));
    }

    private static List<MetadataEvent> moved(Uuid topicId, int partition, TierPointer pointer) {
        return changed(new TierEvent.PointerMoved(topicId, partition, pointer));
    }

    private static List<MetadataEvent> changed(TierEvent... changes) {
        return List.of(new MetadataEvent.TiersChanged(List.of(changes)));
    }
}

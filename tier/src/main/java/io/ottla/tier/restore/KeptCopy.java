package io.ottla.tier.restore;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.tier.Copy;
import io.ottla.actors.metadata.tier.ManifestName;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TieredTopic;
import io.ottla.storage.batch.BatchIdentity;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.read.BackupRecords;
import io.ottla.tier.read.Catalog;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.read.Loader;
import io.ottla.tier.state.CopyRules;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A former copy, compared with the one that its topic has now (safety rule D6).
 *
 * @param gaps the gap of partition n at index n; none if the topic has no other copy, or has a source that counts instead
 * @param nowEncrypted whether the former copy is unencrypted, and the present copy is encrypted
 */
public record KeptCopy(List<KeptCopy.Gap> gaps, boolean nowEncrypted) {
    /** Reads the manifests of the present copy. */
    public static KeptCopy of(FoundTopic kept, Indexes indexes, MetadataImage image) throws IOException {
        TieredTopic tiered = image.tiers().topic(kept.topicId());
        if (kept.isBackup() && tiered.enabled()) {
            return new KeptCopy(
                    kept.partitions().stream()
                            .map(one -> tiered.pointer(one.partition()).next()
                                            < one.pointer().end()
                                    ? Gap.UNKNOWN
                                    : Gap.NONE)
                            .toList(),
                    false);
        }
        Optional<Copy> present = image.tiers()
                .backup(kept.topicId())
                .copy()
                .filter(copy -> !copy.id().equals(kept.topicId()) && !copy.id().equals(kept.folderId()));
        if (present.isEmpty()) {
            return new KeptCopy(List.of(), false);
        }
        boolean counts = !CopyRules.isRewrittenAtStart(kept.name())
                && image.topics()
                        .topic(kept.topicId())
                        .filter(topic -> topic.mirrorState().mirrored())
                        .isEmpty();
        List<Gap> gaps = new ArrayList<>();
        for (FoundPartition one : kept.partitions()) {
            Optional<ManifestName> name = image.tiers()
                    .topic(present.get().id())
                    .pointer(one.partition())
                    .manifest();
            boolean exists = image.topics()
                    .topic(kept.topicId())
                    .flatMap(topic -> topic.partition(one.partition()))
                    .isPresent();
            Gap gap = !exists && one.pointer().hasRecords()
                    ? Gap.LATER_RECORDS
                    : gap(
                            one.pointer(),
                            name.isPresent()
                                    ? Optional.of(indexes.catalog(name.get()).manifest())
                                    : Optional.empty());
            if ((gap == Gap.NONE || gap == Gap.LATER_RECORDS)
                    && name.isPresent()
                    && contradicts(indexes, indexes.catalog(name.get()), one.pointer())) {
                gap = Gap.OTHER_RECORDS;
            } else if (gap == Gap.OTHER_RECORDS
                    && hasOnlyMarkersAfter(
                            indexes, image.tiers().topic(present.get().id()).pointer(one.partition()), one.pointer())) {
                gap = Gap.LATER_RECORDS;
            }
            gaps.add(counts || gap == Gap.UNKNOWN ? gap : Gap.NONE);
        }
        return new KeptCopy(
                gaps, kept.keyIds().isEmpty() && !present.get().keyId().isEmpty());
    }

    /** Compares the last batch that both copies have. Only the epochs tell about a batch that cannot be read. */
    private static boolean contradicts(Indexes indexes, Catalog present, TierPointer former) throws IOException {
        long last = Math.min(present.manifest().end(), former.end()) - 1;
        if (last < Math.max(present.manifest().start(), former.start())) {
            return false;
        }
        try {
            Optional<BatchIdentity> batch =
                    indexes.catalog(former.manifest().orElseThrow()).batchFrom(last);
            return batch.isPresent() && present.contradicts(batch.get(), last);
        } catch (StoreException failure) {
            failure.rethrowUnlessOfObject();
            return false;
        }
    }

    /** Whether a shorter present copy has only transaction markers after the former copy's last epoch. A load truncates such a tail. */
    private static boolean hasOnlyMarkersAfter(Indexes indexes, TierPointer present, TierPointer former)
            throws IOException {
        Optional<EpochStart> later = indexes.catalog(present.manifest().orElseThrow()).manifest().epochs().stream()
                .filter(start -> start.epoch() > former.lastEpoch())
                .findFirst();
        return present.end() < former.end()
                && later.isPresent()
                && new BackupRecords(
                                new Loader(indexes),
                                present,
                                Math.max(present.start(), later.get().offset()))
                        .next()
                        .isEmpty();
    }

    /** Whether the former copy has records that the topic lacks. */
    public boolean isOnlyCopy() {
        return gaps.contains(Gap.LATER_RECORDS) || gaps.contains(Gap.OTHER_RECORDS);
    }

    /** Whether the comparison has found no gap, and has left none unknown. */
    public boolean isCovered() {
        return gaps.stream().allMatch(gap -> gap == Gap.NONE);
    }

    /** What a present copy, and so the log, lacks of a former one. */
    public enum Gap {
        NONE,
        /** The present copy has not caught up with its log yet. */
        UNKNOWN,
        LATER_RECORDS,
        OTHER_RECORDS
    }

    /** Records below the present start would have expired by now. Compaction may take an epoch out of a log's history. */
    static Gap gap(TierPointer former, Optional<Manifest> present) {
        if (!former.hasRecords()
                || present.filter(one -> one.start() >= former.end()).isPresent()) {
            return Gap.NONE;
        }
        if (present.isEmpty()) {
            return Gap.UNKNOWN;
        }
        Manifest now = present.get();
        int epoch = former.lastEpoch() < 0 ? -1 : now.epochOf(former.end() - 1);
        if (now.end() > now.start()
                && (epoch > former.lastEpoch()
                        || (now.end() >= former.end()
                                && epoch >= 0
                                && epoch < former.lastEpoch()
                                && !now.topic().isCompacted()))) {
            return Gap.OTHER_RECORDS;
        }
        return now.end() >= former.end() ? Gap.NONE : now.wholeMs().orElse(0L) > 0 ? Gap.LATER_RECORDS : Gap.UNKNOWN;
    }
}

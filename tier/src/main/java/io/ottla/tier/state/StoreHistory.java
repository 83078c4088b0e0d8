package io.ottla.tier.state;

import io.ottla.actors.metadata.tier.TierPointer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a listing has shown of a partition's manifests (safety rule T13). A copy of the cluster that runs beside it has the same
 * folders, versions and often leader epochs, so its manifests show only by not fitting this cluster's history.
 *
 * @param manifests the greatest by version and leader epoch first
 * @param committed the one that the pointer named, if it is in this folder
 * @param lacksCommitted whether the manifest that the pointer named is missing
 * @param diverged the keys of those that have other records than the committed one at the same offsets
 * @param otherOwner says so if another cluster has taken the folder over
 */
public record StoreHistory(
        List<StoreHistory.Listed> manifests,
        Optional<StoreHistory.Listed> committed,
        boolean lacksCommitted,
        StoreHistory.Leader leader,
        Set<String> diverged,
        Optional<String> otherOwner) {
    private static final String REPAIR = "put it back, or run 'ottla tier repair'";

    /** A cluster that goes back in time raises every leader epoch by at least so much (safety rule D1). */
    private static final int SKIPPED_EPOCHS = 100_000;

    /**
     * Whether a manifest may be a commit that the metadata has forgotten, although it has only the next version. An earlier leader has
     * written it, and the cluster has gone back in time since its last commit. The manifest's own epoch cannot show that, because an
     * earlier return to the same backup has skipped almost as far.
     */
    public static boolean mayBeForgotten(TierPointer tier, int leaderEpoch, long version, int writtenInEpoch) {
        int beforeSkip = leaderEpoch - SKIPPED_EPOCHS;
        return version > tier.version()
                && writtenInEpoch < leaderEpoch
                && tier.cut().isEmpty()
                && tier.manifest().map(last -> last.isWrittenBy(beforeSkip)).orElse(beforeSkip >= 0);
    }

    /**
     * Whether the greatest manifest may be a commit that the metadata has forgotten.
     * Older folders may also have started as they were: without an unclean election, no other cause
     * lets a leader lack the records of an earlier one's round.
     */
    public boolean mayBeForgotten(TierPointer tier) {
        return newest().filter(one -> mayBeForgotten(tier, leader.epoch(), one.version(), one.leaderEpoch())
                        || (one.version() > tier.version()
                                && tier.cut().isEmpty()
                                && leader.uncleanEpoch() <= one.leaderEpoch()
                                && one.leaderEpoch() < leader.epoch()))
                .isPresent();
    }

    /** The objection to a store that is ahead. */
    public String ahead(TierPointer tier) {
        return "the store has manifest " + newestVersion() + ", and the metadata knows only " + tier.version()
                + "; 'ottla tier restore --in-place' adopts what the store has";
    }

    /** Whether an {@link #objection} is one that a repair ends, and no restore in place. */
    public static boolean isOfLostManifest(String objection) {
        return objection.endsWith(REPAIR);
    }

    /** Whether an {@link #objection} is that another cluster owns the folder. */
    public static boolean isOfOtherOwner(String objection) {
        return objection.endsWith("/taken-over");
    }

    /** A manifest, with the parts of its stamp. */
    public record Listed(String key, long version, int leaderEpoch, int writer) {
        /** Whether one process has written both, in one term as leader. */
        public boolean isOfTermOf(Listed other) {
            return leaderEpoch == other.leaderEpoch && writer == other.writer;
        }
    }

    /**
     * The partition's leadership in the metadata.
     *
     * @param uncleanEpoch of the last unclean election
     * @param writer the mark in the leader's stamps, if this process leads
     */
    public record Leader(int epoch, int uncleanEpoch, OptionalInt writer) {
        /** Fits every manifest. */
        public static final Leader UNKNOWN = new Leader(Integer.MAX_VALUE, Integer.MAX_VALUE, OptionalInt.empty());
    }

    /** The greatest manifest. */
    public Optional<Listed> newest() {
        return manifests.stream().findFirst();
    }

    /** The greatest version; 0 without a manifest. */
    public long newestVersion() {
        return newest().map(Listed::version).orElse(0L);
    }

    /** The manifests that the term which wrote the committed one has not written. */
    public Stream<Listed> ofOtherTerms() {
        return manifests.stream()
                .filter(one -> committed.filter(one::isOfTermOf).isEmpty());
    }

    /**
     * Why the leader must write and delete nothing.
     *
     * @param localStart the first offset on the leader's disk; 0 if that is not known
     */
    public Optional<String> objection(TierPointer tier, long localStart) {
        if (otherOwner.isPresent()) {
            return otherOwner;
        }
        long newestVersion = newestVersion();
        if (newestVersion > tier.version() + 1 || (newestVersion > tier.version() && localStart > tier.next())) {
            return Optional.of(ahead(tier));
        }
        Optional<String> ofCopy = ofOtherTerms()
                .filter(this::isForeign)
                .findFirst()
                .map(one -> "the store has the manifest " + one.key() + ", which this cluster has not written."
                        + " If a copy of the cluster uses this store, stop it and delete its manifests."
                        + " After a backup was restored, 'ottla tier restore --in-place' adopts what the store has");
        return ofCopy.isEmpty() && lacksCommitted
                ? Optional.of("the store lacks manifest " + tier.version() + ", which the metadata names; "
                        + (newestVersion > tier.version()
                                ? "'ottla tier restore --in-place' adopts the next one"
                                : REPAIR))
                : ofCopy;
    }

    /** A leader epoch has one writer, and a leader writes only the version after the one that is committed while it leads. It uploads only records that later leaders have too. */
    private boolean isForeign(Listed one) {
        boolean ofOtherWriter = one.leaderEpoch() == leader.epoch()
                && one.writer() != leader.writer().orElse(one.writer());
        return one.leaderEpoch() > leader.epoch()
                || ofOtherWriter
                || (diverged.contains(one.key()) && leader.uncleanEpoch() <= one.leaderEpoch())
                || committed
                        .filter(own -> one.version() == own.version()
                                ? one.leaderEpoch() > own.leaderEpoch()
                                : one.version() > own.version() && one.leaderEpoch() < own.leaderEpoch())
                        .isPresent();
    }

    /** Whether another cluster uses the folder of a deleted partition, whose last pointer this was. */
    public boolean isUsedByAnother(TierPointer last) {
        return newestVersion() > last.version() + (lacksCommitted ? 0 : 1)
                || ofOtherTerms()
                        .anyMatch(one -> isForeign(one)
                                || committed
                                        .filter(own -> one.version() == own.version()
                                                && one.leaderEpoch() == own.leaderEpoch())
                                        .isPresent());
    }

    /** Whether the next version has a manifest of another term. If a copy of the cluster has committed that, it soon deletes ours. */
    public boolean mayBeUsedByAnother() {
        return committed
                .filter(own -> ofOtherTerms().anyMatch(one -> one.version() > own.version()))
                .isPresent();
    }
}

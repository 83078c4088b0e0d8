package io.ottla.actors.controller;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.ottla.actors.metadata.security.ScramKeys;
import io.ottla.actors.metadata.tier.Copy;
import io.ottla.actors.metadata.tier.TierPointer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/** A change of the metadata of tiered storage that a broker asks for. Asking again is harmless. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "@c")
@JsonSubTypes({
    @JsonSubTypes.Type(value = TierChange.Publish.class, name = "publish"),
    @JsonSubTypes.Type(value = TierChange.Advance.class, name = "advance"),
    @JsonSubTypes.Type(value = TierChange.BindStore.class, name = "bind"),
    @JsonSubTypes.Type(value = TierChange.ReportStore.class, name = "report"),
    @JsonSubTypes.Type(value = TierChange.RemoveTombstone.class, name = "purged"),
    @JsonSubTypes.Type(value = TierChange.Restore.class, name = "restore"),
    @JsonSubTypes.Type(value = TierChange.SkipAhead.class, name = "skip"),
    @JsonSubTypes.Type(value = TierChange.Adopt.class, name = "adopt"),
    @JsonSubTypes.Type(value = TierChange.ReportOutage.class, name = "outage"),
    @JsonSubTypes.Type(value = TierChange.TakeOver.class, name = "take-over"),
    @JsonSubTypes.Type(value = TierChange.Repair.class, name = "repair"),
    @JsonSubTypes.Type(value = TierChange.GiveWay.class, name = "give-way"),
    @JsonSubTypes.Type(value = TierChange.SwitchCopy.class, name = "copy"),
    @JsonSubTypes.Type(value = TierChange.Loaded.class, name = "loaded"),
    @JsonSubTypes.Type(value = TierChange.Fill.class, name = "fill"),
    @JsonSubTypes.Type(value = TierChange.Keep.class, name = "keep"),
    @JsonSubTypes.Type(value = TierChange.Erase.class, name = "erase"),
    @JsonSubTypes.Type(value = TierChange.RestoreUser.class, name = "user")
})
public sealed interface TierChange {
    /**
     * Commits a leader's round, on top of the version before it (safety rule T1).
     *
     * @param copy present for a round of the backup
     */
    record Publish(
            Uuid topicId,
            int partition,
            int leaderEpoch,
            TierPointer round,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Uuid> copy)
            implements TierChange {

        /** Of a tiered topic. */
        public Publish(Uuid topicId, int partition, int leaderEpoch, TierPointer round) {
            this(topicId, partition, leaderEpoch, round, Optional.empty());
        }
    }

    /** Raises the log start, for a leader. */
    record Advance(Uuid topicId, int partition, int leaderEpoch, long start) implements TierChange {}

    /** Makes a store the cluster's, in the place of the one that the broker has seen named and not found. */
    record BindStore(Optional<String> replaces, String storeId) implements TierChange {}

    /** Says whether the broker's settings lead to this store. */
    record ReportStore(String storeId, boolean found) implements TierChange {}

    /** Says that the objects of a deleted topic are gone. */
    record RemoveTombstone(Uuid topicId) implements TierChange {}

    /**
     * Creates a topic from manifests. One that is not tiered loads their records onto the disks.
     *
     * @param pointers one for each partition
     * @param highestEpoch the greatest leader epoch in the manifests
     * @param adopted the topic folders to take over
     * @param origin the topic folders that it comes from
     * @param kept the kept tombstone that has the manifests, if they are this cluster's
     * @param mirror present if it is to be a paused mirror
     */
    record Restore(
            Controller.NewTopic topic,
            List<TierPointer> pointers,
            int highestEpoch,
            List<String> adopted,
            List<String> origin,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Uuid> kept,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Mirror> mirror,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean encrypted)
            implements TierChange {

        /** A copy of this change that restores from a kept tombstone. A tiered topic takes these folders over. */
        public Restore ofKept(Uuid id, List<String> folders) {
            return new Restore(topic, pointers, highestEpoch, folders, origin, Optional.of(id), mirror, encrypted);
        }

        /** A copy of this change that restores up to these pointers. If {@code paused} is present, the topic becomes a paused mirror. */
        public Restore as(List<TierPointer> ends, Optional<Mirror> paused) {
            return new Restore(topic, ends, highestEpoch, adopted, origin, kept, paused, encrypted);
        }
    }

    /** What a restored mirror follows. It had all that its source had at {@code syncedAtMs}. */
    record Mirror(String link, Uuid sourceTopicId, long syncedAtMs) {}

    /** Skips the ids and epochs that the metadata has forgotten, as a recovery does (safety rule D1). */
    record SkipAhead(long nowMs) implements TierChange {}

    /** Moves a pointer from this version to a newer manifest that the store has (safety rule T13). */
    record Adopt(Uuid topicId, int partition, long version, TierPointer found, int highestEpoch)
            implements TierChange {}

    /** Says that the store has not worked for the broker for a while, or works again. */
    record ReportOutage(boolean lasts) implements TierChange {}

    /** Makes a restored topic own these topic folders too. */
    record TakeOver(Uuid topicId, List<String> folders) implements TierChange {}

    /** Commits a manifest that was made anew from the objects, on top of the version before it. */
    record Repair(Uuid topicId, int partition, TierPointer repaired) implements TierChange {}

    /** Says that a leader has not served in this epoch, because it needs the store for that and cannot use it. */
    record GiveWay(Uuid topicId, int partition, int leaderEpoch) implements TierChange {}

    /**
     * Gives a topic another copy or none, if it still has the copy {@code from}. That one is kept.
     *
     * @param leaderEpoch in which the asking broker leads the partition; empty for an operator's command
     * @param forgotten whether that copy has records which the log and the metadata have forgotten. From level 6
     */
    record SwitchCopy(
            Uuid topicId,
            int partition,
            Optional<Integer> leaderEpoch,
            Optional<Copy> from,
            Optional<Copy> to,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean forgotten)
            implements TierChange {}

    /** Says that the replicas in sync have what a partition was to load. */
    record Loaded(Uuid topicId, int partition, int leaderEpoch) implements TierChange {}

    /** Has a leader load what its log lacks of a copy, in an epoch above the copy's (safety rule D6). From level 6. */
    record Fill(Uuid topicId, int partition, TierPointer copy, int highestEpoch) implements TierChange {}

    /** Makes a folder of this cluster a kept copy, with the manifests that the metadata has forgotten. From level 6. */
    record Keep(Uuid id) implements TierChange {}

    /** Lets the objects of a kept tombstone go. */
    record Erase(Uuid id) implements TierChange {}

    /** Adds a SCRAM credential, unless the user has one for this mechanism. */
    record RestoreUser(String name, String mechanism, ScramKeys keys) implements TierChange {}
}

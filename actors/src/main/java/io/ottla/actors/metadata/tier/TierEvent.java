package io.ottla.actors.metadata.tier;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/** A change of the {@link TiersImage}. Events are stored, so their names and fields never change meaning. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "@t")
@JsonSubTypes({
    @JsonSubTypes.Type(value = TierEvent.StoreBound.class, name = "store"),
    @JsonSubTypes.Type(value = TierEvent.StoreReported.class, name = "reported"),
    @JsonSubTypes.Type(value = TierEvent.OutageReported.class, name = "outage"),
    @JsonSubTypes.Type(value = TierEvent.TopicSwitched.class, name = "topic"),
    @JsonSubTypes.Type(value = TierEvent.FoldersAdopted.class, name = "adopted"),
    @JsonSubTypes.Type(value = TierEvent.TopicRestored.class, name = "origin"),
    @JsonSubTypes.Type(value = TierEvent.PointerMoved.class, name = "pointer"),
    @JsonSubTypes.Type(value = TierEvent.TombstoneLeft.class, name = "tombstone"),
    @JsonSubTypes.Type(value = TierEvent.TombstoneRemoved.class, name = "purged"),
    @JsonSubTypes.Type(value = TierEvent.BackupChanged.class, name = "backup"),
    @JsonSubTypes.Type(value = TierEvent.LoadChanged.class, name = "load")
})
public sealed interface TierEvent {
    /** The cluster uses the store that has this id (safety rule T12). No broker has reported it yet. */
    record StoreBound(String storeId) implements TierEvent {}

    /** A broker has found the cluster's store, or has found that its settings lead elsewhere. */
    record StoreReported(int brokerId, boolean found) implements TierEvent {}

    /** The store has not worked for a broker for a while, or works again. */
    record OutageReported(int brokerId, boolean lasts) implements TierEvent {}

    /** Tiering is switched on or off for a topic. */
    record TopicSwitched(Uuid topicId, boolean enabled) implements TierEvent {}

    /** A restored topic owns these topic folders of other clusters, and deletes from them. */
    record FoldersAdopted(Uuid topicId, List<String> folders) implements TierEvent {}

    /** A topic was restored from these topic folders, and may take over no others. */
    record TopicRestored(Uuid topicId, List<String> origin) implements TierEvent {}

    /** A partition has another pointer. */
    record PointerMoved(Uuid topicId, int partition, TierPointer pointer) implements TierEvent {}

    /** A deleted topic may have objects in its own folder and in these. Version 0.2.0 has stored no pointers. */
    record TombstoneLeft(
            Uuid topicId,
            List<String> adopted,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<Integer, TierPointer> pointers,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Tombstone.Kept> kept)
            implements TierEvent {
        public TombstoneLeft {
            pointers = Map.copyOf(Objects.requireNonNullElse(pointers, Map.of()));
        }
    }

    /** The objects of a deleted topic are gone. */
    record TombstoneRemoved(Uuid topicId) implements TierEvent {}

    /** A topic has another copy, or was restored onto the disks. */
    record BackupChanged(Uuid topicId, Optional<Copy> copy, Optional<TopicBackup.Origin> origin) implements TierEvent {}

    /** A partition is to take these records from the store, or has them. */
    record LoadChanged(Uuid topicId, int partition, Optional<TierPointer> load) implements TierEvent {}
}

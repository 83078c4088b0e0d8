package io.ottla.tier.format;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What a restore has taken over of a topic's folder. Later objects are not the new cluster's: an unfinished copy of the store has
 * brought them, or the old cluster has written them, and no manifest that was restored accounts for them (safety rule R12).
 *
 * @param versions of the restored manifest of partition n at index n; 0 without one
 * @param owner the id of the cluster that has taken it over; versions before 0.4.0 do not say
 * @param ends the first offset that was not restored of partition n at index n; versions before 0.4.0 do not say
 */
public record TakeOver(
        List<Long> versions,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> owner,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Long> ends) {
    public TakeOver {
        versions = List.copyOf(versions);
        ends = List.copyOf(Objects.requireNonNullElse(ends, List.of()));
    }

    /**
     * The owner, unless that is this cluster or one whose place it takes (safety rule D2). Who takes a topic over also gets what that
     * topic had taken over.
     *
     * @param folders all topic folders that a topic of this cluster takes over
     */
    public Optional<String> rivalOf(String clusterId, List<String> folders) {
        return owner.filter(id -> !id.equals(clusterId) && folders.stream().noneMatch(one -> one.startsWith(id + "/")));
    }

    /** The greatest version that was taken over in this folder of a partition. */
    public long version(String partitionFolder) {
        String name = partitionFolder.substring(partitionFolder.lastIndexOf('/') + 1);
        int partition = name.matches("\\d{1,9}") ? Integer.parseInt(name) : versions.size();
        return partition < versions.size() ? versions.get(partition) : 0;
    }

    /** Whether this object of a partition was taken over. */
    public boolean covers(String key) {
        return Stamp.of(key)
                .filter(stamp -> stamp.version() <= version(Keys.partitionOf(key)))
                .isPresent();
    }
}

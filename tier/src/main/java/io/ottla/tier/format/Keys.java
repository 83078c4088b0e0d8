package io.ottla.tier.format;

import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * Where a cluster's objects lie.
 *
 * <pre>
 * CLUSTER/store-ID                    binds the store to the cluster
 * CLUSTER/relay/PROCESS-N             new records on their way to followers, for some seconds
 * CLUSTER/restoring/OTHER             marks a restore of that cluster until it has succeeded
 * CLUSTER/TOPIC/deleted               marks the folder of a deleted topic
 * CLUSTER/TOPIC/swept-MS              since when that marker is all there is
 * CLUSTER/TOPIC/retired/WHY-MS        since when the backup only keeps the folder
 * CLUSTER/TOPIC/taken-over            what another cluster owns of the folder
 * CLUSTER/TOPIC/P/m/STAMP             a manifest
 * CLUSTER/TOPIC/P/d/STAMP.N.log       a piece of an entry: whole batches, as on disk
 * CLUSTER/TOPIC/P/d/STAMP.summary     also STAMP.page
 * </pre>
 */
public record Keys(String clusterId) {
    private static final String SWEPT = "/swept-";

    /** The object that a store must have to be the cluster's. */
    public String store(String storeId) {
        return clusterId + "/store-" + storeId;
    }

    /** The object by which a node tries whether it may write. */
    public String probe(int nodeId) {
        return clusterId + "/probe-" + nodeId;
    }

    /** The folder of the markers of unfinished restores. Each is named after the cluster that is restored. */
    public String restoring() {
        return clusterId + "/restoring";
    }

    /** The folder of replication through the store. */
    public String relay() {
        return clusterId + "/relay";
    }

    /** The folder of a topic. */
    public String topic(Uuid topicId) {
        return clusterId + "/" + topicId;
    }

    /** The folder of a partition. */
    public String partition(TopicIdPartition id) {
        return topic(id.topicId()) + "/" + id.partition();
    }

    /** The topic whose folder has this name, if it is a topic's. */
    public static Optional<Uuid> topicId(String folderName) {
        try {
            return Optional.of(Uuid.fromString(folderName))
                    .filter(id -> id.toString().equals(folderName));
        } catch (IllegalArgumentException other) {
            return Optional.empty();
        }
    }

    /** The marker of a deleted topic. */
    public static String deleted(String topicFolder) {
        return topicFolder + "/deleted";
    }

    /** The note that a sweep found nothing but the marker in a deleted topic's folder at this time. */
    public static String swept(String topicFolder, long timeMs) {
        return topicFolder + SWEPT + timeMs;
    }

    /** The time of such a note; empty for any other key. */
    public static OptionalLong sweptAtMs(String topicFolder, String key) {
        String prefix = topicFolder + SWEPT;
        return key.startsWith(prefix) && key.substring(prefix.length()).matches("\\d{1,18}")
                ? OptionalLong.of(Long.parseLong(key.substring(prefix.length())))
                : OptionalLong.empty();
    }

    /** The {@link TakeOver} of a topic's folder. */
    public static String takeOver(String topicFolder) {
        return topicFolder + "/taken-over";
    }

    /** The folder of a partition's manifests. */
    public static String manifests(String partitionFolder) {
        return partitionFolder + "/m";
    }

    /** A manifest. */
    public static String manifest(String partitionFolder, Stamp stamp) {
        return manifests(partitionFolder) + "/" + stamp.text();
    }

    /** The stamp of a key, if that is a manifest's. */
    public static Optional<Stamp> manifestStamp(String key) {
        return Stamp.of(key).filter(stamp -> key.endsWith("/m/" + stamp.text()));
    }

    /** What the keys of an entry, or the key of a page, begin with. */
    public static String stem(String partitionFolder, Stamp stamp) {
        return partitionFolder + "/d/" + stamp.text();
    }

    /** A piece of an entry. */
    public static String piece(String stem, int number) {
        return stem + "." + number + ".log";
    }

    /** Whether a key is a piece's. */
    public static boolean isPiece(String key) {
        return key.endsWith(".log");
    }

    /** The summary of an entry. */
    public static String summary(String stem) {
        return stem + ".summary";
    }

    /** A page of entries. */
    public static String page(String stem) {
        return stem + ".page";
    }

    /** The id of the cluster in whose folder a key or folder lies. */
    public static String clusterOf(String key) {
        return key.substring(0, key.indexOf('/'));
    }

    /** The folder of the topic that a partition's folder belongs to. */
    public static String topicOf(String partitionFolder) {
        return partitionFolder.substring(0, partitionFolder.lastIndexOf('/'));
    }

    /** The folder of the partition that an object belongs to. */
    public static String partitionOf(String key) {
        return key.substring(0, Math.max(0, key.lastIndexOf('/', key.lastIndexOf('/') - 1)));
    }

    /** The id in a topic's folder. */
    public static Uuid idOf(String topicFolder) {
        return Uuid.fromString(topicFolder.substring(topicFolder.lastIndexOf('/') + 1));
    }
}

package io.ottla.tiernode.job;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.clients.ClusterClients;
import io.ottla.parts.PartContext;
import io.ottla.protocol.Broker;
import io.ottla.storage.config.LogConfig;
import io.ottla.tier.TierAdmin;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.IndexCache;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.restore.PartitionCheck;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.SideBySide;
import io.ottla.tier.work.BackupSettings;
import io.ottla.web.Futures;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/**
 * What the classes of this module share.
 *
 * @param admin empty on a node without tiered storage
 */
public record TierContext(PartContext node, Broker broker, Supplier<Optional<TierAdmin>> admin) {
    public static final String CLIENT_ID = "ottla-tier";
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    public MetadataImage image() {
        return broker.metadata().image();
    }

    /** The topic folders of a lost cluster, which may have had this one's id. */
    public List<String> lostFolders(Restorer restorer, String clusterId) throws IOException {
        Keys lost = new Keys(clusterId);
        return clusterId.equals(node.clusterId())
                ? restorer.unknownFolders(lost, () -> image().tiers())
                : restorer.folders(lost);
    }

    /** Why a command has found nothing of a lost cluster. */
    public String nothingOf(String clusterId, String why) {
        return clusterId.equals(node.clusterId())
                ? "this is this cluster's own id, and the store has no such topic of a lost cluster with that id."
                        + " After a recovery or the restore of a backup, run 'ottla tier restore --in-place'"
                : why;
    }

    public LogConfig logConfig(TopicImage topic) {
        return TopicSettings.toLogConfig(
                image().config(ConfigResource.topic(topic.name())),
                broker.settings().get());
    }

    /** The tiered topics by name; only the named one, if there is a name. */
    public List<TopicImage> tieredTopics(Optional<String> name) {
        MetadataImage image = image();
        Stream<TopicImage> topics = name.isPresent()
                ? image.topics().topic(name.get()).stream()
                : image.tiers().topics().keySet().stream().flatMap(id -> image.topics().topic(id).stream());
        return topics.filter(topic -> image.tiers().topic(topic.id()).enabled())
                .sorted(Comparator.comparing(TopicImage::name))
                .toList();
    }

    public BackupSettings backup() {
        return BackupSettings.of(broker.settings().get());
    }

    /** Whether this node's settings ask for a backup. */
    public boolean backsUp() {
        return broker.settings().get().getBoolean(BackupSettings.ENABLE);
    }

    /** The topics that are tiered or are to be backed up, by name; only the named one, if there is a name. */
    public List<TopicImage> storedTopics(Optional<String> name) {
        if (!backsUp()) {
            return tieredTopics(name);
        }
        MetadataImage image = image();
        BackupSettings backup = backup();
        return name.map(one -> image.topics().topic(one).stream())
                .orElseGet(() -> image.topics().all().stream())
                .filter(topic ->
                        isTiered(topic) || backup.treatment(image, topic).copies())
                .sorted(Comparator.comparing(TopicImage::name))
                .toList();
    }

    public boolean isTiered(TopicImage topic) {
        return image().tiers().topic(topic.id()).enabled();
    }

    /** The partition under the id that its folder has. */
    TopicIdPartition storedAs(TopicIdPartition id) {
        return new TopicIdPartition(image().tiers().storedAs(id.topicId()).orElse(id.topicId()), id.topicPartition());
    }

    /** The pointer of a tiered partition, or of a partition's copy. */
    public TierPointer pointer(TopicIdPartition id) {
        return image().tiers().topic(storedAs(id).topicId()).pointer(id.partition());
    }

    public static List<TopicIdPartition> partitions(TopicImage topic) {
        return topic.partitions().stream()
                .map(one -> new TopicIdPartition(topic.id(), one.partition(), topic.name()))
                .toList();
    }

    /** Looks at all partitions of these topics side by side, and counts them for the job. */
    public static <R> Map<TopicIdPartition, R> lookAt(
            List<TopicImage> topics, Job job, SideBySide.Look<TopicIdPartition, R> look) throws IOException {
        List<TopicIdPartition> ids =
                topics.stream().flatMap(topic -> partitions(topic).stream()).toList();
        return SideBySide.ofNode()
                .all(ids, id -> {
                    R found = look.at(id);
                    job.sawPartition();
                    return Map.entry(id, found);
                })
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Compares the partitions of these topics with their objects. */
    public Map<TopicIdPartition, PartitionCheck> check(
            List<TopicImage> topics, Job job, ObjectStore store, boolean records) throws IOException {
        Keys keys = new Keys(node.clusterId());
        return lookAt(topics, job, id -> PartitionCheck.run(store, keys, storedAs(id), () -> pointer(id), records));
    }

    /** The live broker with the lowest id among those for which the store works, or else that have found it. */
    public Optional<Integer> firstWithStore() {
        MetadataImage image = image();
        return image.tiers().reachedBy().stream()
                .filter(id -> image.liveBroker(id).isPresent())
                .min(Comparator.<Integer, Boolean>comparing(image.tiers().cutOff()::contains)
                        .thenComparing(id -> id));
    }

    /** A client with the node's rights. Blocks. */
    public Admin openAdmin() throws IOException {
        return openAdmin(node.clients());
    }

    /** A client for a job. It has the node's rights, and the audit log names the job's caller. Blocks. */
    Admin openAdmin(Job job) throws IOException {
        return openAdmin(node.clients().workingFor(job.caller));
    }

    private Admin openAdmin(ClusterClients clients) throws IOException {
        Admin client = clients.admin(CLIENT_ID, TIMEOUT);
        try {
            if (!result(client.describeCluster().clusterId()).equals(node.clusterId())) {
                throw new IOException(
                        "the settings of node " + broker.nodeId() + " send its parts' clients to another cluster");
            }
            return client;
        } catch (IOException | RuntimeException failure) {
            client.close(Duration.ZERO);
            throw failure;
        }
    }

    /** Why a stage or a client's call has failed. */
    public static String reason(Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        return Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
    }

    /** The id that this cluster has given its store. */
    public String storeId() {
        return image().tiers().storeId().orElse("");
    }

    /** Reads the store, and decrypts with this node's keys. */
    public Indexes indexes(ObjectStore store) {
        return new Indexes(store, new IndexCache(() -> 16 << 20), backup().keys());
    }

    /** Where the logs of these partitions end or begin. One whose leader does not answer in time is missing. Blocks. */
    public static Map<TopicPartition, Long> offsets(
            Admin admin, Collection<TopicPartition> partitions, OffsetSpec which, Duration within) {
        ListOffsetsResult asked = admin.listOffsets(
                partitions.stream().collect(Collectors.toMap(one -> one, one -> which)),
                new ListOffsetsOptions().timeoutMs((int) within.toMillis()));
        Map<TopicPartition, Long> found = new HashMap<>();
        for (TopicPartition partition : partitions) {
            try {
                found.put(partition, result(asked.partitionResult(partition)).offset());
            } catch (KafkaException withoutLeader) {
                found.remove(partition);
            }
        }
        return found;
    }
}

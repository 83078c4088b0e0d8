package io.ottla.web.metrics;

import io.ottla.web.health.NodeWarnings;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * The broker's counters and states as {@link BrokerMetrics} wants to read them; the node adapts its broker to this. Each
 * method is called once for a scrape, on a thread that may block, perhaps by two scrapes at once. Counters only grow while the
 * process lives; states are those of this node alone unless said otherwise.
 */
public interface BrokerStats {
    /** This node. */
    NodeState node();

    /** The metadata quorum; empty until this node has had an answer from it. */
    Optional<Quorum> quorum();

    /** All topics together since the process started, those included that were deleted since. */
    Traffic traffic();

    /** The existing topics that had traffic on this node. */
    Collection<TopicTraffic> topics();

    /** The replicas that this node hosts. */
    Replicas replicas();

    /** The cluster as its controller sees it; present on the node where the controller is active, and only there. */
    Optional<Cluster> cluster();

    /** Unclean leader elections while this node was the controller. */
    long uncleanElections();

    /** The requests answered so far, one element for each API that was ever called. */
    Collection<Requests> requests();

    /** The error counts of those requests by API. It spares the work for their latencies. */
    default Map<String, Map<String, Long>> errors() {
        return requests().stream().collect(Collectors.toMap(Requests::api, Requests::errors));
    }

    /** The sockets of the Kafka port. */
    Network network();

    /** The clients that were throttled since the node started. */
    Collection<Throttled> throttled();

    /** The log directories and the process's disk traffic. */
    Disks disks();

    /** The log of each replica that this node hosts. */
    Collection<ReplicaLog> logs();

    /** The partitions that this node leads and, on the controller, those without a leader. */
    Collection<PartitionState> partitions();

    /** The groups that this node coordinates. */
    Groups groups();

    /** Their number by state, which is known without asking other nodes; empty if the coordinator is late. */
    default Optional<GroupCounts> groupCounts() {
        return groups().counts();
    }

    /** The share sessions and share partitions of this node. Does not block. */
    ShareStats shares();

    /** Empty on a node without tiered storage. Does not block. */
    Optional<TierStats> tier();

    /** Empty on a node without a rack. */
    Optional<RackStats> racks();

    /** What fails or stands still on this node. */
    Trouble trouble();

    /**
     * This node.
     *
     * @param address the advertised {@code host:port}; empty while the node is unregistered or fenced
     * @param brokerState Kafka's numbers: 1 starting, 2 recovering logs, 3 running, 6 shutting down
     */
    record NodeState(int id, Optional<String> address, int brokerState) {}

    /**
     * The metadata quorum.
     *
     * @param state this node's role: {@code leader}, {@code follower} or {@code observer}
     * @param leader the controller's node id
     * @param highWatermark the index after the last committed journal entry
     * @param logEnd the index after the last entry of this node's copy, if known
     */
    record Quorum(String state, int leader, long epoch, long highWatermark, OptionalLong logEnd) {}

    /**
     * What clients wrote and read.
     *
     * @param messagesIn records appended for producers
     * @param bytesIn bytes of the record batches that producers sent
     * @param bytesOut bytes of the record batches that consumers were sent
     * @param bytesRejected bytes of batches beyond the size limit
     * @param produceRequests produce requests, counted once for each partition
     * @param fetchRequests consumers' fetch requests, counted once for each partition
     * @param failedProduceRequests those that failed unexpectedly
     * @param failedFetchRequests those that failed unexpectedly
     */
    record Traffic(
            long messagesIn,
            long bytesIn,
            long bytesOut,
            long bytesRejected,
            long produceRequests,
            long fetchRequests,
            long failedProduceRequests,
            long failedFetchRequests) {}

    /** One topic's share of the {@link Traffic}. */
    record TopicTraffic(String topic, Traffic traffic) {}

    /**
     * Replicas of this node, and what replication did here.
     *
     * @param hosted replicas on this node's disks
     * @param led those that lead
     * @param underReplicated led partitions with fewer in-sync replicas than assigned ones
     * @param underMinIsr led partitions with fewer in-sync replicas than {@code min.insync.replicas}
     * @param atMinIsr led partitions with exactly as many
     * @param offline replicas whose log or log directory failed
     * @param reassigning led partitions that are being moved
     * @param isrShrinks times a follower was dropped from an ISR here
     * @param isrExpands times one was taken back
     * @param bytesIn bytes fetched from other leaders
     * @param bytesOut bytes sent to followers
     * @param maxLag the most offsets that a follower on this node is behind its leader's high watermark
     * @param checkedBytes bytes that checks for damage have read
     * @param holesFound ranges of damaged records that they have found
     * @param holesRepaired ranges of damaged or missing records that were copied from other replicas
     * @param producers the producers that the replicas remember, counted in each
     * @param lateTransactions led partitions with a transaction that its coordinator should have ended minutes ago
     */
    record Replicas(
            int hosted,
            int led,
            int underReplicated,
            int underMinIsr,
            int atMinIsr,
            int offline,
            int reassigning,
            long isrShrinks,
            long isrExpands,
            long bytesIn,
            long bytesOut,
            long maxLag,
            long checkedBytes,
            long holesFound,
            long holesRepaired,
            long producers,
            int lateTransactions) {}

    /**
     * The cluster in the eyes of its active controller.
     *
     * @param topics topics, internal ones included
     * @param partitions their partitions
     * @param offlinePartitions those without a leader
     * @param imbalancedPartitions those not led by their preferred replica
     * @param activeBrokers registered brokers that may lead
     * @param fencedBrokers registered brokers that may not
     * @param healingPaused whether self-healing waits because half of the brokers are gone
     * @param partitionsByTopic the number of partitions of each topic
     */
    record Cluster(
            int topics,
            int partitions,
            int offlinePartitions,
            int imbalancedPartitions,
            int activeBrokers,
            int fencedBrokers,
            boolean healingPaused,
            Map<String, Integer> partitionsByTopic) {
        /** What a node reports whose controller is not active. */
        public static final Cluster NONE = new Cluster(0, 0, 0, 0, 0, 0, false, Map.of());
    }

    /**
     * One API's requests.
     *
     * @param api Kafka's name, {@code Produce}; consumers' and followers' fetches are also reported apart, as
     *     {@code FetchConsumer} and {@code FetchFollower}
     * @param answered requests answered
     * @param errors how often each of Kafka's error names was answered, {@code NONE} included
     * @param time from the request's last byte read to the response's last byte handed to the socket
     */
    record Requests(String api, long answered, Map<String, Long> errors, Latency time) {}

    /**
     * A distribution of durations in milliseconds.
     *
     * @param count how many were measured
     * @param sum of all of them
     * @param quantiles the recent durations by quantile (0 to 1); empty if none was measured recently
     */
    record Latency(long count, double sum, Map<Double, Double> quantiles) {}

    /**
     * Sockets of the Kafka port.
     *
     * @param connections open ones by listener name
     * @param accepted connections accepted since the process started
     * @param queuedRequests requests that wait for earlier ones of their connection
     * @param authentications totals by Kafka's metric name, such as {@code failed_authentication}, and listener name
     */
    record Network(
            Map<String, Integer> connections,
            long accepted,
            int queuedRequests,
            Map<String, Map<String, Long>> authentications) {}

    /**
     * The node's warnings, and the counts among them that Kafka has too.
     *
     * @param uncleanable replicas with a compaction warning, by log directory
     * @param stalledFollowers followers that cannot fetch
     */
    record Trouble(NodeWarnings warnings, Map<String, Integer> uncleanable, int stalledFollowers) {}

    /** How often a quota delayed a client, and the sum of the delays. */
    record Throttled(String quota, String user, String clientId, long count, double seconds) {}

    /**
     * The log directories, and the bytes that the process read from and wrote to storage if the system reports them.
     *
     * @param volumes by log directory, without those that have failed or cannot be measured
     */
    record Disks(
            int offlineDirectories, Map<String, Volume> volumes, OptionalLong readBytes, OptionalLong writtenBytes) {}

    /** The file system of a log directory, how much of it the node can still write to, and the directory's fsyncs by kind. */
    record Volume(long sizeBytes, long freeBytes, Map<String, FsyncTotal> fsyncs) {}

    /** How many fsyncs have ended, and the sum of their times. */
    record FsyncTotal(long count, double seconds) {}

    /**
     * One replica's log.
     *
     * @param bytes of its segments on disk
     * @param startOffset the first offset that can be read
     * @param endOffset the offset that the next record will get
     * @param stableLag how far open transactions keep readers with {@code read_committed} behind the high watermark
     */
    record ReplicaLog(
            String topic, int partition, long bytes, int segments, long startOffset, long endOffset, long stableLag) {}

    /**
     * One partition.
     *
     * @param leader the leader's node id, -1 if there is none
     * @param preferredLeader whether the first assigned replica leads
     * @param underReplicated whether fewer replicas are in sync than assigned, not counting those that a reassignment adds
     * @param minInSync {@code min.insync.replicas}, at most the number of assigned replicas
     * @param oldestOffset the first offset that consumers can read; empty without a leader
     * @param currentOffset the high watermark; empty without a leader
     */
    record PartitionState(
            String topic,
            int partition,
            int leader,
            boolean preferredLeader,
            int replicas,
            int inSyncReplicas,
            boolean underReplicated,
            int minInSync,
            OptionalLong oldestOffset,
            OptionalLong currentOffset) {
        /** Whether writes with {@code acks=all} are refused. */
        public boolean underMinIsr() {
            return inSyncReplicas < minInSync;
        }

        /** Whether the loss of one more replica would refuse them. */
        public boolean atMinIsr() {
            return inSyncReplicas == minInSync;
        }
    }

    /**
     * The groups of one coordinator. What did not answer in time is left out.
     *
     * @param members the number of members by group id
     */
    record Groups(Optional<GroupCounts> counts, Map<String, Integer> members, List<GroupOffset> offsets) {}

    /**
     * Groups by state. The five numbers count consumer groups and classic ones.
     *
     * @param byProtocol all groups, by {@code classic}, {@code consumer}, {@code share} and {@code streams}
     * @param byState for each protocol but the classic one, its groups by its own states
     * @param rebalances since the node started, by protocol
     */
    record GroupCounts(
            int empty,
            int stable,
            int preparingRebalance,
            int completingRebalance,
            int dead,
            Map<String, Integer> byProtocol,
            Map<String, Map<String, Integer>> byState,
            Map<String, Long> rebalances) {
        /** Kafka's name for the rebalances of a protocol, without the ending {@code -count} or {@code -rate}. */
        public static String rebalancesName(String protocol) {
            return protocol.equals("classic") ? "group-completed-rebalance" : protocol + "-group-rebalance";
        }

        /** The sum of the five numbers. */
        public int total() {
            return empty + stable + preparingRebalance + completingRebalance + dead;
        }
    }

    /**
     * How far a group has come in one partition.
     *
     * @param committedOffset for a share group, its start offset
     * @param lag records up to the high watermark that are not committed or acknowledged yet; empty if the partition's leader did not answer
     * @param jobs of a share group
     */
    record GroupOffset(
            String group, String topic, int partition, long committedOffset, OptionalLong lag, Optional<Jobs> jobs) {
        /** The offset of a group that is no queue. */
        public GroupOffset(String group, String topic, int partition, long committedOffset, OptionalLong lag) {
            this(group, topic, partition, committedOffset, lag, Optional.empty());
        }
    }

    /**
     * The records of a queue's partition.
     *
     * @param oldestAgeMs 0 without an unfinished record; empty while it cannot be read
     * @param dropped those that have ended without being accepted, by cause
     * @param deadLetters those that are neither redriven nor dismissed; empty while they are being counted
     */
    record Jobs(
            long waiting,
            long held,
            long delayed,
            OptionalLong oldestAgeMs,
            Map<String, Long> dropped,
            Optional<Long> deadLetters) {}
}

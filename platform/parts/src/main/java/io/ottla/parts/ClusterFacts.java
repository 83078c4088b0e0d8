package io.ottla.parts;

import io.ottla.limits.clients.ClientLoads;
import io.ottla.web.metrics.BrokerStats;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a node knows about its cluster and itself. Nothing here is filtered by a caller's rights. */
public interface ClusterFacts {
    /** The cluster's name and colour, by this node's current settings. */
    Label label();

    /** All registered nodes, by id. */
    List<Node> nodes();

    /** Asks the voters of the metadata quorum; empty if they are unknown. Blocks. */
    List<Voter> voters();

    /** All topics, in no order. */
    List<Topic> topics();

    /** One topic. */
    Optional<Topic> topic(String name);

    /** A topic's {@code cleanup.policy}: its own, or else the default. */
    String cleanupPolicy(String topic);

    /** A topic's id; empty if there is no such topic. */
    String topicId(String topic);

    /** The brokers that go on leading although this node cannot reach them. Its parts should leave their work to other nodes. */
    List<Integer> lostLeaders();

    /** This node's log directories. Blocks. */
    List<Disk> disks();

    /** The partitions that this node leads and in which a transaction is open. */
    List<OpenTransaction> openTransactions();

    /** This node's counters. Some of them block. */
    BrokerStats stats();

    /** The load of this node's clients. */
    ClientLoads clients();

    /** How people tell this cluster from others. The name is null if it has none. */
    record Label(@Nullable String name, String colour) {}

    /** A node. {@code downSinceMs} is when this node learned that it is fenced, and null while it serves. */
    record Node(
            int id,
            String address,
            boolean controller,
            @Nullable Long downSinceMs,
            boolean hasBroker) {
        /** Whether it serves. */
        public boolean up() {
            return downSinceMs == null;
        }
    }

    /** A voter of the metadata quorum, and whether it answers this node. */
    record Voter(int nodeId, boolean answers) {}

    /** A topic, with its partitions in order. */
    record Topic(String name, List<Partition> partitions) {}

    /** A partition. The replicas exclude those that a reassignment is still adding. */
    record Partition(int id, int leader, List<Integer> replicas, List<Integer> inSync, int minInSync) {
        /** Whether it has a leader. */
        public boolean online() {
            return leader >= 0;
        }
    }

    /** A log directory and the file system that holds it. */
    record Disk(String path, boolean failed, long totalBytes, long freeBytes) {}

    /** The first open transaction of a partition. Readers of committed records stop at its offset. */
    record OpenTransaction(String topic, int partition, long offset) {}
}

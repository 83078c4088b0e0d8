package io.ottla.actors.config;

import io.ottla.limits.heap.HeapAccount;
import java.util.Arrays;

/**
 * How many threads a node has for each kind of work that grows with its traffic. They follow the cores, as far as the heap allows.
 * A setting that differs from Kafka's default is the operator's choice; Kafka's stock file changes nothing.
 *
 * @param eventLoops for sockets, parsing and handlers
 * @param partitions for the partition actors of each log directory
 * @param actors for coordinators, HTTP handlers and all other actors
 * @param network for Akka's TCP connections, and as many for the streams of links
 * @param disk for recovery and deletion in each log directory
 * @param checks for an operator's check of the logs
 * @param leaderStreams fetch streams to each leader's node
 */
public record NodeThreads(
        int eventLoops, int partitions, int actors, int network, int disk, int checks, int leaderStreams) {

    /** The setting that is false for nodes that share a machine. */
    public static final String FOLLOW_CORES = "ottla.threads.follow.cores";

    /** A leader keeps at most so many sessions for one node. */
    public static final int MAX_LEADER_STREAMS = 16;

    /** The most threads of one log directory's partitions. */
    public static final int MAX_PARTITION_THREADS = Long.SIZE;

    /** Some settings had no effect in earlier releases, so their values may be far too large. */
    private static final int MAX_WIDENED = 256;

    /** A busy thread holds requests, batches and a codec's buffers. */
    private static final long HEAP_BYTES_PER_CORE = 24 << 20;

    /** Streams to leaders count as connections there, so by itself a node takes only this part of a limit on those. */
    private static final int CONNECTIONS_PER_STREAM = 64;

    /** For this process. The JVM counts the cores of a container's limit. */
    public static NodeThreads of(BrokerSettings settings) {
        return of(settings, Runtime.getRuntime().availableProcessors(), HeapAccount.OF_PROCESS.heapBytes());
    }

    /** For a machine with these cores, and a process with this heap. */
    public static NodeThreads of(BrokerSettings settings, int cores, long heapBytes) {
        int wide = settings.getBoolean(FOLLOW_CORES) ? (int) Math.min(cores, heapBytes / HEAP_BYTES_PER_CORE) : 0;
        int network = chosen(settings, "num.network.threads");
        int io = chosen(settings, "num.io.threads");
        int recovery = chosen(settings, "num.recovery.threads.per.data.dir");
        int coordinators = most(
                chosen(settings, "group.coordinator.threads"),
                chosen(settings, "group.coordinator.background.threads"),
                chosen(settings, "share.coordinator.threads"));
        int connections = Math.min(settings.getInt("max.connections"), settings.getInt("max.connections.per.ip"));
        int streams = Math.min(Math.min(wide / 4, 8), connections / CONNECTIONS_PER_STREAM);
        return new NodeThreads(
                // An event loop also runs the handlers, which Kafka gives to its I/O threads.
                (int) Math.min(cores, network > 0 ? (long) network + io : most(3, wide, io)),
                Math.min(MAX_PARTITION_THREADS, most(Math.min(cores, 8), wide, io)),
                Math.min(MAX_WIDENED, most(2, Math.min(cores, 16), wide, coordinators)),
                most(Math.min((cores + 1) / 2, 8), wide / 2),
                most(
                        recovery > 0 ? recovery : most(2, wide / 2),
                        Math.min(MAX_WIDENED, chosen(settings, "background.threads"))),
                most(1, Math.min(wide / 4, 8)),
                Math.min(MAX_LEADER_STREAMS, most(1, streams, chosen(settings, "num.replica.fetchers"))));
    }

    /** The most producers that the REST proxy has for one user. */
    public int producers() {
        return most(1, Math.min(eventLoops / 4, 8));
    }

    /** The value of a setting; 0 if that is its default. */
    private static int chosen(BrokerSettings settings, String name) {
        int value = settings.getInt(name);
        return value == BrokerSettings.defaults().getInt(name) ? 0 : value;
    }

    private static int most(int... counts) {
        return Arrays.stream(counts).max().orElseThrow();
    }
}

package io.ottla.web.metrics;

import io.ottla.web.health.NodeWarnings;
import io.ottla.web.metrics.BrokerStats.Cluster;
import io.ottla.web.metrics.BrokerStats.Disks;
import io.ottla.web.metrics.BrokerStats.GroupCounts;
import io.ottla.web.metrics.BrokerStats.GroupOffset;
import io.ottla.web.metrics.BrokerStats.Groups;
import io.ottla.web.metrics.BrokerStats.Latency;
import io.ottla.web.metrics.BrokerStats.Network;
import io.ottla.web.metrics.BrokerStats.NodeState;
import io.ottla.web.metrics.BrokerStats.PartitionState;
import io.ottla.web.metrics.BrokerStats.Quorum;
import io.ottla.web.metrics.BrokerStats.ReplicaLog;
import io.ottla.web.metrics.BrokerStats.Replicas;
import io.ottla.web.metrics.BrokerStats.Requests;
import io.ottla.web.metrics.BrokerStats.Throttled;
import io.ottla.web.metrics.BrokerStats.TopicTraffic;
import io.ottla.web.metrics.BrokerStats.Traffic;
import io.ottla.web.metrics.BrokerStats.Trouble;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A broker whose figures are all different, so that one taken for another is seen. */
public record FixedStats(int topicCount, Optional<Cluster> cluster) implements BrokerStats {
    public static FixedStats ofActiveController(int topics) {
        return new FixedStats(topics, Optional.of(new Cluster(301, 302, 303, 304, 305, 306, true, Map.of("t0", 308))));
    }

    static FixedStats ofOrdinaryNode() {
        return new FixedStats(1, Optional.empty());
    }

    @Override
    public NodeState node() {
        return new NodeState(4, Optional.of("host:9092"), 3);
    }

    @Override
    public Optional<Quorum> quorum() {
        return Optional.of(new Quorum("follower", 51, 52, 53, OptionalLong.of(54)));
    }

    @Override
    public long uncleanElections() {
        return 307;
    }

    @Override
    public Traffic traffic() {
        return new Traffic(101, 102, 103, 104, 105, 106, 107, 108);
    }

    @Override
    public Collection<TopicTraffic> topics() {
        // From the last name to the first: the order must not be the caller's affair.
        return names().map(topic -> new TopicTraffic(topic, new Traffic(11, 12, 13, 14, 15, 16, 17, 18)))
                .toList();
    }

    @Override
    public Replicas replicas() {
        return new Replicas(201, 202, 203, 204, 205, 206, 207, 208, 209, 210, 211, 212, 213, 214, 215, 216, 217);
    }

    @Override
    public Collection<Requests> requests() {
        return List.of(new Requests(
                "Produce",
                401,
                Map.of("NONE", 402L, "NOT_LEADER_OR_FOLLOWER", 403L),
                new Latency(404, 405, Map.of(0.5, 1.5, 0.95, 2.5, 0.99, 3.5, 0.999, 4.5))));
    }

    @Override
    public Collection<Throttled> throttled() {
        return List.of(new Throttled("producer_byte_rate", "alice", "app", 3, 1.5));
    }

    @Override
    public Network network() {
        return new Network(
                Map.of("PLAINTEXT", 501),
                502,
                503,
                Map.of(
                        "failed_authentication",
                        Map.of("SSL", 504L),
                        "successful_authentication",
                        Map.of("SSL", 505L),
                        "successful_reauthentication",
                        Map.of("SSL", 506L),
                        "failed_reauthentication",
                        Map.of("SSL", 507L),
                        "expired_connections_killed",
                        Map.of("SSL", 508L)));
    }

    @Override
    public Disks disks() {
        return new Disks(
                601,
                Map.of("/data", new Volume(605, 604, Map.of("shared", new FsyncTotal(606, 6.5)))),
                OptionalLong.of(602),
                OptionalLong.of(603));
    }

    @Override
    public Collection<ReplicaLog> logs() {
        return names().map(topic -> new ReplicaLog(topic, 7, 701, 702, 703, 704, 705))
                .toList();
    }

    @Override
    public Collection<PartitionState> partitions() {
        return names().map(topic -> new PartitionState(
                        topic, 7, 4, false, 3, 2, true, 2, OptionalLong.of(801), OptionalLong.of(802)))
                .toList();
    }

    @Override
    public Groups groups() {
        return new Groups(
                Optional.of(new GroupCounts(
                        1,
                        2,
                        3,
                        4,
                        5,
                        Map.of("share", 7),
                        Map.of(
                                "consumer",
                                Map.of("Stable", 8),
                                "share",
                                Map.of("Stable", 7),
                                "streams",
                                Map.of("NotReady", 9)),
                        Map.of("classic", 10L, "consumer", 11L, "share", 12L, "streams", 13L))),
                Map.of("readers", 6),
                List.of(
                        new GroupOffset("readers", "t0", 7, 901, OptionalLong.of(902)),
                        new GroupOffset("readers", "t0", 8, 903, OptionalLong.empty()),
                        new GroupOffset("readers", "t1", 0, 1, OptionalLong.of(10)),
                        new GroupOffset(
                                "readers",
                                "t1",
                                1,
                                2,
                                OptionalLong.of(20),
                                Optional.of(new Jobs(
                                        11, 4, 5, OptionalLong.of(1_500), Map.of("rejected", 7L), Optional.of(3L))))));
    }

    @Override
    public Optional<RackStats> racks() {
        return Optional.of(
                new RackStats(Map.of("fallback", 1401L), Map.of("producers", 1402L), Map.of("put", 1403L), 1404, true));
    }

    @Override
    public Optional<TierStats> tier() {
        return Optional.of(new TierStats(
                Map.of(
                        "RemoteCopy", new TierStats.Calls(1301, 1302),
                        "RemoteFetch", new TierStats.Calls(1303, 1304),
                        "RemoteDelete", new TierStats.Calls(1305, 1306),
                        "BuildRemoteLogAuxState", new TierStats.Calls(1307, 1308)),
                1309,
                1310,
                topicCount == 0 ? Map.of() : Map.of("t0", new TierStats.Sums(1311, 1312, 1313, 1314)),
                1315,
                1316,
                1317,
                1325,
                Map.of("store", 1318L),
                List.of(
                        new TierStats.Requests("put", "ok", 1319, 2_000_000_000),
                        new TierStats.Requests("put", "ok", 1, 0)),
                new TierStats.Cache(1321, 1322, 1323),
                1324,
                1326));
    }

    @Override
    public ShareStats shares() {
        return new ShareStats(
                new ShareStats.Traffic(new ShareStats.Calls(1101, 1102), new ShareStats.Calls(1103, 1104)),
                topicCount == 0
                        ? Map.of()
                        : Map.of(
                                "t0",
                                new ShareStats.Traffic(
                                        new ShareStats.Calls(1120, 1121), new ShareStats.Calls(1122, 1123))),
                new ShareStats.Sessions(1105, 1106, 1107),
                Map.of("Accept", 1108L),
                1109,
                1110,
                1111,
                new ShareStats.Letters(1112, new ShareStats.Calls(1113, 1114)),
                Map.of("work:ers", new ShareStats.Letters(1124, new ShareStats.Calls(1125, 1126))),
                new ShareStats.StateWrites(1127, 1128, 1129),
                List.of(new ShareStats.Partition(
                        "work:ers", "t0", 3, 1115, 1116, 1117, 1118, 1119, 1130, 1131, 1132, null)));
    }

    @Override
    public Trouble trouble() {
        return new Trouble(new NodeWarnings(Map.of("compaction", 1001), List.of()), Map.of("/logs", 1002), 1003);
    }

    private Stream<String> names() {
        return IntStream.range(0, topicCount).mapToObj(i -> "t" + (topicCount - 1 - i));
    }
}

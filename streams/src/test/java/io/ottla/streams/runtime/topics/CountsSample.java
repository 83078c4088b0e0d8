package io.ottla.streams.runtime.topics;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/** Applications that link against either library, and the partition counts that Kafka Streams gives their repartition topics. */
public final class CountsSample {
    private static final String INTERNALS = "org.apache.kafka.streams.processor.internals.";

    private CountsSample() {}

    static StreamsConfig config(int seed) {
        return new StreamsConfig(Map.of("application.id", "app" + seed, "bootstrap.servers", "unused.invalid:1"));
    }

    static Map<String, Integer> inputs(int seed) {
        Random random = new Random(seed * 7919L);
        return Map.of("orders", 1 + random.nextInt(6), "users", 1 + random.nextInt(6));
    }

    /** A rekeyed stream joins a table and is grouped, so the next repartition topic has one known and one derived input. */
    static Topology topology(int seed) {
        StreamsBuilder builder = new StreamsBuilder();
        Materialized<Object, Object, KeyValueStore<Bytes, byte[]>> users = seed % 3 == 0
                ? Materialized.as(Stores.persistentVersionedKeyValueStore("users", Duration.ofHours(1)))
                : Materialized.as("users");
        var grouped = builder.stream("orders")
                .selectKey((key, value) -> value)
                .join(
                        builder.table(
                                "users", seed % 2 == 0 ? users : users.withLoggingEnabled(Map.of("segment.ms", "9"))),
                        (order, user) -> user)
                .groupBy((key, user) -> user);
        KTable<?, Long> counts = switch (seed % 4) {
            case 0 -> grouped.count();
            case 1 ->
                grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                        .count();
            case 2 ->
                grouped.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(Duration.ofMinutes(1)))
                        .count();
            default ->
                grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMinutes(1)))
                        .count();
        };
        var rekeyed = counts.toStream().selectKey((key, count) -> count);
        if (seed % 5 < 2) {
            rekeyed = rekeyed.leftJoin(
                    rekeyed.selectKey((key, count) -> key + 1),
                    (left, right) -> left,
                    JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMinutes(1)));
        }
        rekeyed.groupBy((key, count) -> count).count();
        return builder.build();
    }

    public static Map<String, Integer> onKafka(int seed) throws ReflectiveOperationException {
        Field field = Topology.class.getDeclaredField("internalTopologyBuilder");
        field.setAccessible(true);
        Class<?> metadataType = Class.forName(INTERNALS + "TopologyMetadata");
        Object metadata = metadataType
                .getConstructor(field.getType(), StreamsConfig.class)
                .newInstance(field.get(topology(seed)), config(seed));
        call(metadata, "buildAndRewriteTopology");
        List<PartitionInfo> partitions = new ArrayList<>();
        inputs(seed)
                .forEach((topic, count) -> IntStream.range(0, count)
                        .forEach(i -> partitions.add(new PartitionInfo(topic, i, null, null, null))));
        Cluster cluster = new Cluster("c", List.of(), partitions, Set.of(), Set.of());
        Object enforcer = Class.forName(INTERNALS + "assignment.CopartitionedTopicsEnforcer")
                .getConstructor(String.class)
                .newInstance("");
        Object topics = Class.forName(INTERNALS + "RepartitionTopics")
                .getConstructors()[0]
                .newInstance(metadata, null, enforcer, cluster, "");
        Map<?, ?> configs = (Map<?, ?>) call(topics, "computeRepartitionTopicConfig", cluster);
        call(topics, "ensureCopartitioning", call(metadata, "copartitionGroups"), configs, cluster);
        Map<String, Integer> counts = new HashMap<>(inputs(seed));
        for (var topic : configs.entrySet()) {
            Object count =
                    topic.getValue().getClass().getMethod("numberOfPartitions").invoke(topic.getValue());
            counts.put((String) topic.getKey(), (Integer) ((Optional<?>) count).orElseThrow());
        }
        return counts;
    }

    private static Object call(Object target, String name, Object... arguments) throws ReflectiveOperationException {
        Method method = Arrays.stream(target.getClass().getDeclaredMethods())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        return method.invoke(target, arguments);
    }
}

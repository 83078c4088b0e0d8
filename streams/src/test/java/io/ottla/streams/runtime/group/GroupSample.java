package io.ottla.streams.runtime.group;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceData;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.TimeWindows;

/** An application that links against either library, and what it tells the coordinator of a streams group. */
public final class GroupSample {
    private GroupSample() {}

    static Properties settings(String stateDir) {
        Properties settings = new Properties();
        settings.put("application.id", "app");
        settings.put("bootstrap.servers", "unused.invalid:1");
        settings.put("state.dir", stateDir);
        settings.put("topology.optimization", "reuse.ktable.source.topics");
        return settings;
    }

    static Topology topology(Properties settings) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders")
                .selectKey((key, value) -> value)
                .join(builder.table("users"), (order, user) -> user)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .count();
        var clicks = builder.stream("clicks");
        clicks.join(clicks.groupByKey().count(), (click, count) -> count).to("out");
        return builder.build(settings);
    }

    public static Map<Object, Object> onKafka(String stateDir) throws ReflectiveOperationException {
        StreamsConfig config = new StreamsConfig(settings(stateDir));
        Field field = Topology.class.getDeclaredField("internalTopologyBuilder");
        field.setAccessible(true);
        Object builder = field.get(topology(settings(stateDir)));
        field.getType().getMethod("rewriteTopology", StreamsConfig.class).invoke(builder, config);
        field.getType().getMethod("buildTopology").invoke(builder);
        var describe = Class.forName("org.apache.kafka.streams.processor.internals.StreamThread")
                .getDeclaredMethod("initBrokerTopology", StreamsConfig.class, field.getType());
        describe.setAccessible(true);
        return plain((Map<?, ?>) describe.invoke(null, config, builder));
    }

    /** Uses only classes of the JDK, so that results from two class loaders can be equal. */
    static Map<Object, Object> plain(Map<?, ?> described) {
        Map<Object, Object> result = new HashMap<>();
        described.forEach((name, value) -> {
            if (value instanceof StreamsRebalanceData.Subtopology part) {
                result.put(
                        name,
                        List.of(
                                part.sourceTopics(),
                                part.repartitionSinkTopics(),
                                plain(part.repartitionSourceTopics()),
                                plain(part.stateChangelogTopics()),
                                List.copyOf(part.copartitionGroups())));
            } else {
                var topic = (StreamsRebalanceData.TopicInfo) value;
                result.put(name, List.of(topic.numPartitions(), topic.replicationFactor(), topic.topicConfigs()));
            }
        });
        return result;
    }
}

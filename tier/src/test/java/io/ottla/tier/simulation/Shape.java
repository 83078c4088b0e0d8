package io.ottla.tier.simulation;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.tier.copy.Sizes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The settings of one run. They are tiny, so that a few hundred records make many chunks, pieces and pages. */
record Shape(
        Sizes sizes,
        long retentionMs,
        long retentionBytes,
        boolean skipsToTail,
        long cacheBytes,
        Map<String, String> topicSettings,
        BrokerSettings broker) {
    private static final Map<String, String> QUICK = Map.of(
            "remote.log.manager.task.retry.backoff.ms", "100",
            "remote.log.manager.task.retry.backoff.max.ms", "1000",
            "log.flush.interval.messages", String.valueOf(Long.MAX_VALUE),
            "log.retention.check.interval.ms", "1000",
            "log.segment.delete.delay.ms", "1000");
    static final BrokerSettings BROKER = BrokerSettings.of(QUICK);

    static Shape draw(World world) {
        long retentionMs = world.oneOf(List.of(-1L, -1L, 12_000L));
        long retentionBytes = world.oneOf(List.of(-1L, -1L, 5_000L));
        Map<String, String> settings = new TreeMap<>();
        settings.put("retention.ms", Long.toString(retentionMs));
        settings.put("retention.bytes", Long.toString(retentionBytes));
        settings.put("local.retention.ms", world.oneOf(List.of("-2", "500", "3000")));
        settings.put("local.retention.bytes", world.oneOf(List.of("-2", "1", "1", "1500")));
        settings.put("remote.copy.lag.ms", world.oneOf(List.of("0", "0", "500")));
        settings.put("internal.segment.bytes", world.oneOf(List.of("400", "900")));
        settings.put("index.interval.bytes", "150");
        settings.put("flush.ms", world.oneOf(List.of("500", "3000")));
        settings.put("file.delete.delay.ms", world.oneOf(List.of("0", "1000", "8000")));
        settings.put("ottla.tier.roll.ms", "3000");
        settings.put("remote.log.delete.on.disable", "true");
        Sizes sizes = new Sizes(
                world.oneOf(List.of(1, 200)),
                world.oneOf(List.of(250, 500)),
                world.oneOf(List.of(2, 5)),
                world.oneOf(List.of(0, 150, 250)));
        return new Shape(
                sizes,
                retentionMs,
                retentionBytes,
                world.chance(0.5),
                world.oneOf(List.of(4, 32)) * 65_536L,
                settings,
                BROKER);
    }

    /** The same with a backup instead of tiering. Tombstones go sooner than an outage of the store ends. */
    Shape withBackup(World world) {
        Map<String, String> topic = new TreeMap<>(topicSettings);
        topic.keySet().removeIf(name -> name.startsWith("local.") || name.startsWith("remote."));
        topic.put("cleanup.policy", world.oneOf(List.of("delete", "compact", "compact", "compact,delete")));
        topic.put("delete.retention.ms", "4000");
        topic.put("min.cleanable.dirty.ratio", "0");
        Map<String, String> node = new TreeMap<>(QUICK);
        node.put("ottla.backup.enable", "true");
        node.put("ottla.backup.key", "a key of the simulation, of 32 or more characters");
        node.put("ottla.backup.encrypt.topics", world.oneOf(List.of(".*", "none")));
        node.put("ottla.backup.interval.ms", world.oneOf(List.of("200", "1500")));
        node.put("ottla.backup.retention.ms", "20000");
        return new Shape(sizes, retentionMs, retentionBytes, skipsToTail, cacheBytes, topic, BrokerSettings.of(node));
    }

    boolean backsUp() {
        return broker.getBoolean("ottla.backup.enable");
    }
}

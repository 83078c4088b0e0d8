package org.apache.kafka.streams;

import java.io.File;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.CaseInsensitiveValidString;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigDef.ValidString;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.errors.DefaultProductionExceptionHandler;
import org.apache.kafka.streams.errors.LogAndFailExceptionHandler;
import org.apache.kafka.streams.errors.LogAndFailProcessingExceptionHandler;
import org.apache.kafka.streams.processor.FailOnInvalidTimestamp;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;
import org.apache.kafka.streams.processor.internals.NoOpProcessorWrapper;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

/** The types, defaults and valid ranges of the settings. */
final class SettingDefinitions {
    private SettingDefinitions() {}

    static ConfigDef all() {
        ConfigDef all = new ConfigDef();
        clients(all);
        stores(all);
        group(all);
        processing(all);
        return all;
    }

    private static void clients(ConfigDef all) {
        define(all, "bootstrap.servers", Type.LIST, ConfigDef.NO_DEFAULT_VALUE);
        define(all, "built.in.metrics.version", Type.STRING, "latest", ValidString.in("latest"));
        define(all, "client.id", Type.STRING, "");
        define(all, "config.providers", Type.LIST, "");
        define(all, "connections.max.idle.ms", Type.LONG, 540000L);
        define(all, "default.client.supplier", Type.CLASS, DefaultKafkaClientSupplier.class);
        define(all, "enable.metrics.push", Type.BOOLEAN, true);
        define(all, "metadata.max.age.ms", Type.LONG, 300000L, Range.atLeast(0));
        define(all, "metadata.recovery.rebootstrap.trigger.ms", Type.LONG, 300000L, Range.atLeast(0));
        define(
                all,
                "metadata.recovery.strategy",
                Type.STRING,
                "rebootstrap",
                CaseInsensitiveValidString.in("none", "rebootstrap"));
        define(all, "metric.reporters", Type.LIST, JmxReporter.class.getName());
        define(all, "metrics.num.samples", Type.INT, 2, Range.atLeast(1));
        define(all, "metrics.recording.level", Type.STRING, "INFO", ValidString.in("INFO", "DEBUG", "TRACE"));
        define(all, "metrics.sample.window.ms", Type.LONG, 30000L, Range.atLeast(0));
        define(all, "receive.buffer.bytes", Type.INT, 32768, Range.atLeast(-1));
        define(all, "reconnect.backoff.max.ms", Type.LONG, 1000L, Range.atLeast(0));
        define(all, "reconnect.backoff.ms", Type.LONG, 50L, Range.atLeast(0));
        define(all, "request.timeout.ms", Type.INT, 40000, Range.atLeast(0));
        define(all, "retry.backoff.ms", Type.LONG, 100L, Range.atLeast(0));
        define(
                all,
                "security.protocol",
                Type.STRING,
                "PLAINTEXT",
                CaseInsensitiveValidString.in(Utils.enumOptions(SecurityProtocol.class)));
        define(all, "send.buffer.bytes", Type.INT, 131072, Range.atLeast(-1));
    }

    private static void stores(ConfigDef all) {
        define(all, "allow.os.group.write.access", Type.BOOLEAN, false);
        define(all, "cache.max.bytes.buffering", Type.LONG, 10485760L, Range.atLeast(0));
        define(all, "default.dsl.store", Type.STRING, "rocksDB", ValidString.in("rocksDB", "in_memory"));
        define(all, "dsl.store.format", Type.STRING, "DEFAULT", CaseInsensitiveValidString.in("DEFAULT", "HEADERS"));
        define(all, "dsl.store.suppliers.class", Type.CLASS, BuiltInDslStoreSuppliers.RocksDBDslStoreSuppliers.class);
        define(all, "repartition.purge.interval.ms", Type.LONG, 30000L, Range.atLeast(0));
        define(all, "replication.factor", Type.INT, -1);
        define(all, "rocksdb.config.setter", Type.CLASS, null);
        define(all, "state.cleanup.delay.ms", Type.LONG, 600000L);
        define(all, "state.cleanup.dir.max.age.ms", Type.LONG, -1L);
        define(
                all,
                "state.dir",
                Type.STRING,
                new File(System.getProperty("java.io.tmpdir"), "kafka-streams").getPath());
        define(all, "statestore.cache.max.bytes", Type.LONG, 10485760L, Range.atLeast(0));
        define(all, "windowstore.changelog.additional.retention.ms", Type.LONG, 86400000L);
    }

    private static void group(ConfigDef all) {
        define(all, "acceptable.recovery.lag", Type.LONG, 10000L, Range.atLeast(0));
        define(all, "application.id", Type.STRING, ConfigDef.NO_DEFAULT_VALUE);
        define(all, "application.server", Type.STRING, "");
        define(all, "group.protocol", Type.STRING, "classic", CaseInsensitiveValidString.in("classic", "streams"));
        define(all, "max.warmup.replicas", Type.INT, 2, Range.atLeast(1));
        define(all, "num.standby.replicas", Type.INT, 0, Range.atLeast(0));
        define(all, "num.stream.threads", Type.INT, 1, Range.atLeast(0));
        define(all, "probing.rebalance.interval.ms", Type.LONG, 600000L, Range.atLeast(60_000));
        define(all, "rack.aware.assignment.non_overlap_cost", Type.INT, null);
        define(
                all,
                "rack.aware.assignment.strategy",
                Type.STRING,
                "none",
                ValidString.in("none", "min_traffic", "balance_subtopology"));
        define(
                all,
                "rack.aware.assignment.tags",
                Type.LIST,
                "",
                ConfigDef.ListSize.atMostOfSize(StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_LIST_SIZE));
        define(all, "rack.aware.assignment.traffic_cost", Type.INT, null);
        define(all, "task.assignor.class", Type.STRING, null);
        define(all, "upgrade.from", Type.STRING, null);
    }

    private static void processing(ConfigDef all) {
        define(all, "buffered.records.per.partition", Type.INT, 1000);
        define(all, "commit.interval.ms", Type.LONG, 30000L, Range.atLeast(0));
        define(all, "default.deserialization.exception.handler", Type.CLASS, LogAndFailExceptionHandler.class);
        define(all, "default.key.serde", Type.CLASS, null);
        define(all, "default.list.key.serde.inner", Type.CLASS, null);
        define(all, "default.list.key.serde.type", Type.CLASS, null);
        define(all, "default.list.value.serde.inner", Type.CLASS, null);
        define(all, "default.list.value.serde.type", Type.CLASS, null);
        define(all, "default.production.exception.handler", Type.CLASS, DefaultProductionExceptionHandler.class);
        define(all, "default.timestamp.extractor", Type.CLASS, FailOnInvalidTimestamp.class);
        define(all, "default.value.serde", Type.CLASS, null);
        define(all, "deserialization.exception.handler", Type.CLASS, LogAndFailExceptionHandler.class);
        define(all, "ensure.explicit.internal.resource.naming", Type.BOOLEAN, false);
        define(all, "errors.dead.letter.queue.topic.name", Type.STRING, null);
        define(all, "log.summary.interval.ms", Type.LONG, 120000L);
        define(all, "max.task.idle.ms", Type.LONG, 0L);
        define(all, "poll.ms", Type.LONG, 100L, Range.atLeast(0));
        define(all, "processing.exception.handler", Type.CLASS, LogAndFailProcessingExceptionHandler.class);
        define(all, "processing.exception.handler.global.enabled", Type.BOOLEAN, false);
        define(
                all,
                "processing.guarantee",
                Type.STRING,
                "at_least_once",
                ValidString.in("at_least_once", "exactly_once_v2"));
        define(all, "processor.wrapper.class", Type.CLASS, NoOpProcessorWrapper.class);
        define(all, "production.exception.handler", Type.CLASS, DefaultProductionExceptionHandler.class);
        define(all, "task.timeout.ms", Type.LONG, 300000L, Range.atLeast(0));
        define(all, "topology.optimization", Type.STRING, "none");
        define(all, "window.size.ms", Type.LONG, null);
        define(all, "windowed.inner.class.serde", Type.STRING, null);
    }

    private static void define(ConfigDef all, String name, ConfigDef.Type type, Object fallback) {
        define(all, name, type, fallback, null);
    }

    private static void define(
            ConfigDef all, String name, ConfigDef.Type type, Object fallback, ConfigDef.Validator validator) {
        all.define(name, type, fallback, validator, ConfigDef.Importance.MEDIUM, "");
    }
}

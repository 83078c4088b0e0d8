package org.apache.kafka.streams;

import java.io.File;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.CaseInsensitiveValidString;
import org.apache.kafka.common.config.ConfigDef.Range;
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
        define(all, "bootstrap.servers", ConfigDef.Type.LIST, ConfigDef.NO_DEFAULT_VALUE);
        define(all, "built.in.metrics.version", ConfigDef.Type.STRING, "latest", ValidString.in("latest"));
        define(all, "client.id", ConfigDef.Type.STRING, "");
        define(all, "config.providers", ConfigDef.Type.LIST, "");
        define(all, "connections.max.idle.ms", ConfigDef.Type.LONG, 540000L);
        define(all, "default.client.supplier", ConfigDef.Type.CLASS, DefaultKafkaClientSupplier.class);
        define(all, "enable.metrics.push", ConfigDef.Type.BOOLEAN, true);
        define(all, "metadata.cluster.check.enable", ConfigDef.Type.BOOLEAN, true);
        define(all, "metadata.max.age.ms", ConfigDef.Type.LONG, 300000L, Range.atLeast(0));
        define(all, "metadata.recovery.rebootstrap.trigger.ms", ConfigDef.Type.LONG, 300000L, Range.atLeast(0));
        define(
                all,
                "metadata.recovery.strategy",
                ConfigDef.Type.STRING,
                "rebootstrap",
                CaseInsensitiveValidString.in("none", "rebootstrap"));
        define(all, "metric.reporters", ConfigDef.Type.LIST, JmxReporter.class.getName());
        define(all, "metrics.num.samples", ConfigDef.Type.INT, 2, Range.atLeast(1));
        define(all, "metrics.recording.level", ConfigDef.Type.STRING, "INFO", ValidString.in("INFO", "DEBUG", "TRACE"));
        define(all, "metrics.sample.window.ms", ConfigDef.Type.LONG, 30000L, Range.atLeast(0));
        define(all, "receive.buffer.bytes", ConfigDef.Type.INT, 32768, Range.atLeast(-1));
        define(all, "reconnect.backoff.max.ms", ConfigDef.Type.LONG, 1000L, Range.atLeast(0));
        define(all, "reconnect.backoff.ms", ConfigDef.Type.LONG, 50L, Range.atLeast(0));
        define(all, "request.timeout.ms", ConfigDef.Type.INT, 40000, Range.atLeast(0));
        define(all, "retry.backoff.ms", ConfigDef.Type.LONG, 100L, Range.atLeast(0));
        define(
                all,
                "security.protocol",
                ConfigDef.Type.STRING,
                "PLAINTEXT",
                CaseInsensitiveValidString.in(Utils.enumOptions(SecurityProtocol.class)));
        define(all, "send.buffer.bytes", ConfigDef.Type.INT, 131072, Range.atLeast(-1));
    }

    private static void stores(ConfigDef all) {
        define(all, "allow.os.group.write.access", ConfigDef.Type.BOOLEAN, false);
        define(all, "cache.max.bytes.buffering", ConfigDef.Type.LONG, 10485760L, Range.atLeast(0));
        define(all, "default.dsl.store", ConfigDef.Type.STRING, "rocksDB", ValidString.in("rocksDB", "in_memory"));
        define(
                all,
                "dsl.store.format",
                ConfigDef.Type.STRING,
                "DEFAULT",
                CaseInsensitiveValidString.in("DEFAULT", "HEADERS"));
        define(
                all,
                "dsl.store.suppliers.class",
                ConfigDef.Type.CLASS,
                BuiltInDslStoreSuppliers.RocksDBDslStoreSuppliers.class);
        define(all, "repartition.purge.interval.ms", ConfigDef.Type.LONG, 30000L, Range.atLeast(0));
        define(all, "replication.factor", ConfigDef.Type.INT, -1);
        define(all, "rocksdb.config.setter", ConfigDef.Type.CLASS, null);
        define(all, "state.cleanup.delay.ms", ConfigDef.Type.LONG, 600000L);
        define(all, "state.cleanup.dir.max.age.ms", ConfigDef.Type.LONG, -1L);
        define(
                all,
                "state.dir",
                ConfigDef.Type.STRING,
                new File(System.getProperty("java.io.tmpdir"), "kafka-streams").getPath());
        define(all, "statestore.cache.max.bytes", ConfigDef.Type.LONG, 10485760L, Range.atLeast(0));
        define(all, "enable.transactional.statestores", ConfigDef.Type.BOOLEAN, true);
        define(all, "statestore.uncommitted.max.bytes", ConfigDef.Type.LONG, 64L << 20, Range.atLeast(-1));
        define(
                all,
                "default.interactive.query.isolation.level",
                ConfigDef.Type.STRING,
                "READ_UNCOMMITTED",
                CaseInsensitiveValidString.in("READ_UNCOMMITTED", "READ_COMMITTED"));
        define(all, "windowstore.changelog.additional.retention.ms", ConfigDef.Type.LONG, 86400000L);
    }

    private static void group(ConfigDef all) {
        define(all, "acceptable.recovery.lag", ConfigDef.Type.LONG, 10000L, Range.atLeast(0));
        define(all, "application.id", ConfigDef.Type.STRING, ConfigDef.NO_DEFAULT_VALUE);
        define(all, "application.server", ConfigDef.Type.STRING, "");
        define(
                all,
                "group.protocol",
                ConfigDef.Type.STRING,
                "classic",
                CaseInsensitiveValidString.in("classic", "streams"));
        define(all, "max.warmup.replicas", ConfigDef.Type.INT, 2, Range.atLeast(1));
        define(all, "num.standby.replicas", ConfigDef.Type.INT, 0, Range.atLeast(0));
        define(all, "num.stream.threads", ConfigDef.Type.INT, 1, Range.atLeast(0));
        define(all, "probing.rebalance.interval.ms", ConfigDef.Type.LONG, 600000L, Range.atLeast(60_000));
        define(all, "rack.aware.assignment.non_overlap_cost", ConfigDef.Type.INT, null);
        define(
                all,
                "rack.aware.assignment.strategy",
                ConfigDef.Type.STRING,
                "none",
                ValidString.in("none", "min_traffic", "balance_subtopology"));
        define(
                all,
                "rack.aware.assignment.tags",
                ConfigDef.Type.LIST,
                "",
                ConfigDef.ListSize.atMostOfSize(StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_LIST_SIZE));
        define(all, "rack.aware.assignment.traffic_cost", ConfigDef.Type.INT, null);
        define(all, "task.assignor.class", ConfigDef.Type.STRING, null);
        define(all, "topology.description.push.enabled", ConfigDef.Type.BOOLEAN, true);
        define(all, "upgrade.from", ConfigDef.Type.STRING, null);
    }

    private static void processing(ConfigDef all) {
        define(all, "buffered.records.per.partition", ConfigDef.Type.INT, 1000);
        define(all, "commit.interval.ms", ConfigDef.Type.LONG, 30000L, Range.atLeast(0));
        define(
                all,
                "default.deserialization.exception.handler",
                ConfigDef.Type.CLASS,
                LogAndFailExceptionHandler.class);
        define(all, "default.key.serde", ConfigDef.Type.CLASS, null);
        define(all, "default.list.key.serde.inner", ConfigDef.Type.CLASS, null);
        define(all, "default.list.key.serde.type", ConfigDef.Type.CLASS, null);
        define(all, "default.list.value.serde.inner", ConfigDef.Type.CLASS, null);
        define(all, "default.list.value.serde.type", ConfigDef.Type.CLASS, null);
        define(
                all,
                "default.production.exception.handler",
                ConfigDef.Type.CLASS,
                DefaultProductionExceptionHandler.class);
        define(all, "default.timestamp.extractor", ConfigDef.Type.CLASS, FailOnInvalidTimestamp.class);
        define(all, "default.value.serde", ConfigDef.Type.CLASS, null);
        define(all, "deserialization.exception.handler", ConfigDef.Type.CLASS, LogAndFailExceptionHandler.class);
        define(all, "ensure.explicit.internal.resource.naming", ConfigDef.Type.BOOLEAN, false);
        define(all, "errors.dead.letter.queue.topic.name", ConfigDef.Type.STRING, null);
        define(all, "log.summary.interval.ms", ConfigDef.Type.LONG, 120000L);
        define(all, "max.task.idle.ms", ConfigDef.Type.LONG, 0L);
        define(all, "poll.ms", ConfigDef.Type.LONG, 100L, Range.atLeast(0));
        define(all, "processing.exception.handler", ConfigDef.Type.CLASS, LogAndFailProcessingExceptionHandler.class);
        define(all, "processing.exception.handler.global.enabled", ConfigDef.Type.BOOLEAN, false);
        define(
                all,
                "processing.guarantee",
                ConfigDef.Type.STRING,
                "at_least_once",
                ValidString.in("at_least_once", "exactly_once_v2"));
        define(all, "processor.wrapper.class", ConfigDef.Type.CLASS, NoOpProcessorWrapper.class);
        define(all, "production.exception.handler", ConfigDef.Type.CLASS, DefaultProductionExceptionHandler.class);
        define(all, "task.timeout.ms", ConfigDef.Type.LONG, 300000L, Range.atLeast(0));
        define(all, "topology.optimization", ConfigDef.Type.STRING, "none");
        define(all, "window.size.ms", ConfigDef.Type.LONG, null);
        define(all, "windowed.inner.class.serde", ConfigDef.Type.STRING, null);
    }

    private static void define(ConfigDef all, String name, ConfigDef.Type type, Object fallback) {
        define(all, name, type, fallback, null);
    }

    private static void define(
            ConfigDef all, String name, ConfigDef.Type type, Object fallback, ConfigDef.Validator validator) {
        all.define(name, type, fallback, validator, ConfigDef.Importance.MEDIUM, "");
    }
}

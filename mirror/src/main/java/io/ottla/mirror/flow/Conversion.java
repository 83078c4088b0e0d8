package io.ottla.mirror.flow;

import io.ottla.mirror.flow.settings.FlowSettings;
import io.ottla.mirror.flow.settings.MirrorFile;
import io.ottla.mirror.flow.settings.Plugins;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;
import org.jspecify.annotations.Nullable;

/** Applies the file's transforms and converters. Without any, records pass without Connect's data model. */
final class Conversion implements AutoCloseable {
    private final FlowSettings settings;
    private final List<AutoCloseable> plugins = new ArrayList<>();
    private final List<UnaryOperator<SourceRecord>> transforms = new ArrayList<>();
    private final Map<String, Converter> converters = new HashMap<>();
    private @Nullable HeaderConverter headerConverter;

    Conversion(FlowSettings settings) {
        this.settings = settings;
        MirrorFile.list(settings.values.getOrDefault("transforms", "")).forEach(this::addTransform);
        List.of("key", "value", "header").forEach(this::addConverter);
    }

    @SuppressWarnings("unchecked") // Transforms and predicates accept every kind of Connect record.
    private void addTransform(String alias) {
        Map<String, String> config = MirrorFile.below(settings.values, "transforms." + alias + ".");
        Transformation<SourceRecord> transform =
                Plugins.create("transforms." + alias + ".type", config.getOrDefault("type", ""), Transformation.class);
        String condition = config.remove("predicate");
        boolean negate = Boolean.parseBoolean(config.remove("negate"));
        transform.configure(config);
        plugins.add(transform);
        if (condition == null) {
            transforms.add(transform::apply);
            return;
        }
        Map<String, String> test = MirrorFile.below(settings.values, "predicates." + condition + ".");
        Predicate<SourceRecord> predicate =
                Plugins.create("predicates." + condition + ".type", test.getOrDefault("type", ""), Predicate.class);
        predicate.configure(test);
        plugins.add(predicate);
        transforms.add(record -> predicate.test(record) != negate ? transform.apply(record) : record);
    }

    private void addConverter(String part) {
        String setting = part + ".converter";
        String type = settings.worker(setting, "");
        if (type.isEmpty() || type.equals("org.apache.kafka.connect.converters.ByteArrayConverter")) {
            return;
        }
        Map<String, String> config = MirrorFile.below(settings.values, setting + ".");
        config.putAll(MirrorFile.below(settings.values, settings.target + "." + setting + "."));
        config.put("converter.type", part);
        if (part.equals("header")) {
            headerConverter = Plugins.create(setting, type, HeaderConverter.class);
            headerConverter.configure(config);
            plugins.add(headerConverter);
        } else {
            Converter converter = Plugins.create(setting, type, Converter.class);
            converter.configure(config, part.equals("key"));
            converters.put(part, converter);
            plugins.add(converter);
        }
    }

    /** The record for the target; null if a transform drops it. */
    @Nullable
    ProducerRecord<byte[], byte[]> apply(String topic, ConsumerRecord<byte[], byte[]> record) {
        Long timestamp = record.timestamp() < 0 ? null : Long.valueOf(record.timestamp()); // Format v0 has none.
        if (plugins.isEmpty()) {
            return new ProducerRecord<>(
                    topic, record.partition(), timestamp, record.key(), record.value(), record.headers());
        }
        ConnectHeaders headers = new ConnectHeaders();
        record.headers().forEach(header -> headers.addBytes(header.key(), header.value()));
        SourceRecord data = new SourceRecord(
                Map.of("cluster", settings.sourceAlias, "topic", record.topic(), "partition", record.partition()),
                Map.of("offset", record.offset()),
                topic,
                record.partition(),
                Schema.OPTIONAL_BYTES_SCHEMA,
                record.key(),
                Schema.OPTIONAL_BYTES_SCHEMA,
                record.value(),
                timestamp,
                headers);
        for (UnaryOperator<SourceRecord> transform : transforms) {
            data = transform.apply(data);
            if (data == null) {
                return null;
            }
        }
        return serialize(data);
    }

    private ProducerRecord<byte[], byte[]> serialize(SourceRecord data) {
        var headers = new org.apache.kafka.common.header.internals.RecordHeaders();
        for (var header : data.headers()) {
            headers.add(
                    header.key(),
                    headerConverter == null
                            ? raw("header", header.value())
                            : headerConverter.fromConnectHeader(
                                    data.topic(), header.key(), header.schema(), header.value()));
        }
        Converter keys = converters.get("key");
        Converter values = converters.get("value");
        byte[] key = keys == null
                ? raw("key", data.key())
                : keys.fromConnectData(data.topic(), headers, data.keySchema(), data.key());
        byte[] value = values == null
                ? raw("value", data.value())
                : values.fromConnectData(data.topic(), headers, data.valueSchema(), data.value());
        return new ProducerRecord<>(data.topic(), data.kafkaPartition(), data.timestamp(), key, value, headers);
    }

    private static byte @Nullable [] raw(String part, @Nullable Object value) {
        if (value instanceof ByteBuffer buffer) {
            return Utils.toArray(buffer);
        }
        if (value != null && !(value instanceof byte[])) {
            throw new KafkaException("a transform made a " + part + " that is not bytes: set " + part + ".converter");
        }
        return (byte[]) value;
    }

    @Override
    public void close() {
        plugins.forEach(plugin -> Utils.closeQuietly(plugin, "a transform or converter"));
    }
}

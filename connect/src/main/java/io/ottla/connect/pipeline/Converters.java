package io.ottla.connect.pipeline;

import io.ottla.connect.definition.Component;
import io.ottla.connect.definition.ConnectorDefinition;
import io.ottla.connect.pipeline.RecordFailure.Stage;
import io.ottla.connect.task.TaskScope;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.jspecify.annotations.Nullable;

/** A task's key, value and header converters. A record that cannot be converted throws {@link RecordFailure}. */
public final class Converters {
    private final Step<Converter> keys;
    private final Step<Converter> values;
    private final Step<HeaderConverter> headers;
    /** Each converter comes with its settings from the connector, or else from the worker. */
    public Converters(TaskScope scope) {
        keys = open(
                scope,
                Stage.KEY_CONVERTER,
                "key.converter",
                Converter.class,
                (plugin, settings) -> plugin.configure(settings, true));
        values = open(
                scope,
                Stage.VALUE_CONVERTER,
                "value.converter",
                Converter.class,
                (plugin, settings) -> plugin.configure(settings, false));
        headers = open(
                scope, Stage.HEADER_CONVERTER, "header.converter", HeaderConverter.class, HeaderConverter::configure);
    }
    /** Serializes a source record. */
    public ProducerRecord<byte[], byte[]> write(SourceRecord record) {
        String topic = record.topic();
        RecordHeaders written = new RecordHeaders();
        for (var header : record.headers()) {
            byte[] bytes = headers.call(
                    plugin -> plugin.fromConnectHeader(topic, header.key(), header.schema(), header.value()));
            written.add(header.key(), bytes);
        }
        byte[] key = keys.call(plugin -> plugin.fromConnectData(topic, written, record.keySchema(), record.key()));
        byte[] value =
                values.call(plugin -> plugin.fromConnectData(topic, written, record.valueSchema(), record.value()));
        try {
            return new ProducerRecord<>(
                    topic, record.kafkaPartition(), timestamp(record.timestamp()), key, value, written);
        } catch (IllegalArgumentException e) {
            throw new RecordFailure(Stage.KAFKA_PRODUCE, Producer.class, e);
        }
    }
    /** Deserializes a consumed record. */
    public SinkRecord read(ConsumerRecord<byte[], byte[]> record) {
        String topic = record.topic();
        SchemaAndValue key = keys.call(plugin -> plugin.toConnectData(topic, record.headers(), record.key()));
        SchemaAndValue value = values.call(plugin -> plugin.toConnectData(topic, record.headers(), record.value()));
        ConnectHeaders read = new ConnectHeaders();
        for (Header header : record.headers()) {
            read.add(header.key(), headers.call(plugin -> plugin.toConnectHeader(topic, header.key(), header.value())));
        }
        return new SinkRecord(
                topic,
                record.partition(),
                key.schema(),
                key.value(),
                value.schema(),
                value.value(),
                record.offset(),
                timestamp(record.timestamp()),
                record.timestampType(),
                read);
    }

    static @Nullable Long timestamp(@Nullable Long given) {
        return given == null || given == ConsumerRecord.NO_TIMESTAMP ? null : given;
    }

    private static <T> Step<T> open(
            TaskScope scope, Stage stage, String key, Class<T> type, BiConsumer<T, Map<String, String>> configure) {
        ConnectorDefinition connector = scope.connector();
        boolean own = connector.config().get(key) != null;
        Component component =
                Component.converter(own ? connector.config() : scope.worker().values(), key);
        // The owner's credentials, or else the worker's, go only to the worker's registry.
        if (!component.settings().containsKey("schema.registry.url")) {
            boolean hasAuthorities = component.settings().containsKey("schema.registry.ssl.truststore.certificates");
            connector.owner().registry().forEach(component.settings()::putIfAbsent);
            scope.worker().values().forEach((name, value) -> {
                if (name.startsWith("schema.registry.") || name.startsWith("basic.auth.")) {
                    component.settings().putIfAbsent(name, value);
                }
            });
            if (hasAuthorities) {
                // A client refuses two trust stores.
                component.settings().remove("schema.registry.ssl.truststore.location");
            }
        }
        return Step.open(
                scope,
                stage,
                component,
                component.create(
                        connector.environment().plugins(),
                        own ? connector.preferredFolders() : connector.keptFolders(),
                        type),
                configure);
    }
}

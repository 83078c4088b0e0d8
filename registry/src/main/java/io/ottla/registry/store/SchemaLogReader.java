package io.ottla.registry.store;

import io.ottla.clients.KafkaResults;
import io.ottla.clients.TopicState;
import io.ottla.registry.state.RegistryImage;
import io.ottla.registry.state.Replay;
import io.ottla.schemas.InvalidSchema;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the registry's state from its topic. It reads only when asked, so an idle registry costs nothing. Used by one thread. */
final class SchemaLogReader implements TopicState.Builder, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SchemaLogReader.class);

    private static final int REMEMBERED_OFFSETS = 1_000;

    private static final int FETCH_WAIT_MS = 5;

    /** Too short for a tombstone to be written, compacted and removed. */
    private static final Duration SHORT_PAUSE = Duration.ofSeconds(2);

    private final RegistrySettings settings;
    private final TopicState state;
    private final TopicPartition partition;

    private final Set<Long> recentOffsets = new LinkedHashSet<>();
    private RegistryImage image = RegistryImage.EMPTY;
    private long end;
    private @Nullable Admin admin;

    SchemaLogReader(RegistrySettings settings) {
        this(
                settings,
                settings.clients()
                        .consumer(SchemaLog.CLIENT_ID, TopicState.consumerSettings(FETCH_WAIT_MS, settings.timeout())));
    }

    SchemaLogReader(RegistrySettings settings, Consumer<byte[], byte[]> consumer) {
        this.settings = settings;
        this.partition = new TopicPartition(settings.topic(), 0);
        this.state = new TopicState(consumer, List.of(partition), settings.timeout(), this)
                .startingOverAfter(this::mayHideDeletions);
    }

    /** The state as far as it was read. */
    RegistryImage image() {
        return image;
    }

    /**
     * Reads all that is committed at the moment of the call.
     *
     * @throws org.apache.kafka.common.KafkaException if the cluster does not give it
     */
    RegistryImage readToEnd() {
        end = state.readToStableEnd().getOrDefault(partition, 0L);
        return image;
    }

    /**
     * Waits for the transactions that are open. One that no fence has ended would hide the ids that were given out behind it.
     *
     * @throws org.apache.kafka.common.KafkaException if one stays open
     */
    void readPastOpenTransactions() {
        state.readToEnd(admin());
    }

    private boolean mayHideDeletions(Duration pause) {
        if (pause.compareTo(SHORT_PAUSE) < 0) {
            return false;
        }
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
        var options = new DescribeConfigsOptions().timeoutMs((int) SHORT_PAUSE.toMillis());
        try {
            Config config = KafkaResults.result(
                            admin().describeConfigs(List.of(topic), options).all())
                    .get(topic);
            ConfigEntry kept = config == null ? null : config.get(TopicConfig.DELETE_RETENTION_MS_CONFIG);
            return kept == null || pause.toMillis() >= Long.parseLong(kept.value()) / 2;
        } catch (ApiException unknown) {
            return true;
        }
    }

    private Admin admin() {
        if (admin == null) {
            admin = settings.clients().admin(SchemaLog.CLIENT_ID, settings.timeout());
        }
        return admin;
    }

    /** Where the log ended when it was last read to its end. */
    long end() {
        return end;
    }

    /** Reads up to an offset, which must become readable: that of a committed record, plus one. */
    RegistryImage readTo(long offset) {
        state.readTo(Map.of(partition, offset));
        return image;
    }

    /** Whether the record at an offset was read, which it never is if its transaction was aborted. Recent offsets only. */
    boolean hasRead(long offset) {
        return recentOffsets.contains(offset);
    }

    @Override
    public void clear() {
        image = RegistryImage.EMPTY;
        recentOffsets.clear();
    }

    @Override
    public void apply(ConsumerRecord<byte[], byte[]> record) {
        recentOffsets.add(record.offset());
        if (recentOffsets.size() > REMEMBERED_OFFSETS) {
            recentOffsets.remove(recentOffsets.iterator().next());
        }
        try {
            RecordFormat.decode(text(record.key()), text(record.value()), record.timestamp())
                    .ifPresent(entry -> image = Replay.apply(image, entry));
        } catch (InvalidSchema | IllegalArgumentException e) {
            log.warn(
                    "{} offset {}: skipping a record that is not a schema registry record: {}",
                    partition,
                    record.offset(),
                    e.getMessage());
        }
    }

    @Override
    public void close() {
        state.close();
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }

    private static @Nullable String text(byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }
}

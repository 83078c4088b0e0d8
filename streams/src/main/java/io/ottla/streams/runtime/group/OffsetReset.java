package io.ottla.streams.runtime.group;

import io.ottla.streams.runtime.Instance;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.AutoOffsetReset;
import org.apache.kafka.streams.errors.StreamsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Positions inputs that have no valid offset, by the policy of their source or else that of the settings. */
record OffsetReset(Instance app, AutoOffsetReset fallback) {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetReset.class);

    static AutoOffsetReset parse(String setting) {
        String name = ConsumerConfig.AUTO_OFFSET_RESET_CONFIG;
        Objects.requireNonNull(ConsumerConfig.configDef().configKeys().get(name))
                .validator
                .ensureValid(name, setting);
        return switch (setting) {
            case "earliest" -> AutoOffsetReset.earliest();
            case "latest" -> AutoOffsetReset.latest();
            case "none" -> AutoOffsetReset.none();
            default -> AutoOffsetReset.byDuration(Duration.parse(setting.substring(setting.indexOf(':') + 1)));
        };
    }

    /** After a truncation the input goes on where the logs diverge, so that the records before are not processed again. */
    void apply(Consumer<?, ?> consumer, TopicPartition input, InvalidOffsetException cause) {
        AutoOffsetReset policy = app.plan().repartitionTopics().containsKey(input.topic())
                ? AutoOffsetReset.earliest()
                : Objects.requireNonNullElse(app.plan().resetPolicy(input.topic()), fallback);
        if (policy.strategy() == AutoOffsetReset.none().strategy()) {
            throw new StreamsException(
                    input + " has no valid offset and no reset policy; set auto.offset.reset or commit an offset",
                    cause);
        }
        OffsetAndMetadata diverging = cause instanceof LogTruncationException truncation
                ? truncation.divergentOffsets().get(input)
                : null;
        if (diverging != null) {
            LOG.warn("The brokers have truncated {}; reading goes on at offset {}", input, diverging.offset());
            consumer.seek(input, diverging);
            return;
        }
        if (!(cause instanceof NoOffsetForPartitionException)) {
            LOG.warn(
                    "{} is reset to {}, because its next offset does not exist: {}",
                    input,
                    policy.strategy(),
                    cause.getMessage());
        }
        switch (policy.strategy()) {
            case EARLIEST -> consumer.seekToBeginning(Set.of(input));
            case BY_DURATION -> seekBack(consumer, input, policy.lookBack().orElseThrow());
            default -> consumer.seekToEnd(Set.of(input));
        }
    }

    private void seekBack(Consumer<?, ?> consumer, TopicPartition input, Duration span) {
        long sinceMs = Math.max(0, app.time().milliseconds() - span.toMillis());
        OffsetAndTimestamp found =
                consumer.offsetsForTimes(Map.of(input, sinceMs)).get(input);
        if (found == null) {
            consumer.seekToEnd(Set.of(input));
        } else {
            consumer.seek(input, found.offset());
        }
    }
}

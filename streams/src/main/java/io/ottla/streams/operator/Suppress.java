package io.ottla.streams.operator;

import io.ottla.streams.dsl.options.BufferLimits;
import io.ottla.streams.metrics.MetricGroup;
import io.ottla.streams.metrics.TaskMetrics;
import io.ottla.streams.store.ValueFormat;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.jspecify.annotations.Nullable;

/**
 * Holds table updates back for a time or until their window closes. It also builds its buffer.
 *
 * <p>A newer update of a key replaces the waiting one and keeps its time. The oldest leaves when stream time is the
 * wait past it, or when the buffer is full; a strict buffer fails instead. Final results omit deletions.
 */
public record Suppress(
        String name,
        long waitMs,
        boolean finalResults,
        BufferLimits<?> limits,
        @Nullable Serde<?> keySerde,
        @Nullable Serde<?> valueSerde)
        implements Operator, StoreBuilder<StateStore> {
    @Override
    public Consumer<Record<Object, Object>> open(OperatorContext context) {
        SuppressBuffer buffer = context.api().getStateStore(name);
        Codec keys = context.keys(keySerde, name + "-changelog");
        Codec values = context.values(valueSerde, name + "-changelog");
        TaskMetrics meters = context.task().meters();
        MetricGroup stored = meters.store("in-memory-suppression", name, Sensor.RecordingLevel.DEBUG);
        Sensor count = stored.spread("suppression-buffer-count");
        Sensor size = stored.spread("suppression-buffer-size");
        Sensor emitted = context.nodeMetrics().calls("suppression-emit");
        // The buffer may have stayed open, while the aggregation starts with an earlier time.
        buffer.streamTime = -1;
        return record -> {
            buffer.streamTime = Math.max(buffer.streamTime, record.timestamp());
            hold(context, buffer, record, keys, values);
            count.record(buffer.held.size());
            size.record((double) buffer.bytes);
            while (mustEmit(buffer)) {
                Bytes first = buffer.byTime.first();
                BufferedUpdate held = Objects.requireNonNull(buffer.held.get(first));
                buffer.put(first, null);
                if (held.value() != null || !finalResults) {
                    context.task().runWith(held.source(), () -> context.forward(released(first, held, keys, values)));
                    emitted.record();
                }
            }
            if (buffer.needsCommit()) {
                context.api().commit();
            }
        };
    }

    private void hold(
            OperatorContext context, SuppressBuffer buffer, Record<Object, Object> record, Codec keys, Codec values) {
        Change change = (Change) record.value();
        var source = Objects.requireNonNull(context.task().recordContext());
        Headers headers = source.headers();
        Bytes key = Bytes.wrap(keys.write(headers, record.key()));
        BufferedUpdate before = buffer.held.get(key);
        byte[] old = values.write(headers, change.old());
        long time = finalResults ? ((Windowed<?>) record.key()).window().end() : record.timestamp();
        buffer.put(
                key,
                new BufferedUpdate(
                        source,
                        before == null ? old : before.prior(),
                        old,
                        values.write(headers, change.value()),
                        before == null ? time : before.time()));
    }

    private static Record<Object, Object> released(Bytes key, BufferedUpdate held, Codec keys, Codec values) {
        Headers headers = held.source().headers();
        return held.toRecord(
                keys.read(headers, key.get()),
                new Change(values.read(headers, held.value()), values.read(headers, held.old()), true));
    }

    private boolean mustEmit(SuppressBuffer buffer) {
        if (buffer.held.isEmpty()) {
            return false;
        }
        if (Objects.requireNonNull(buffer.held.get(buffer.byTime.first())).time() <= buffer.streamTime - waitMs) {
            return true;
        }
        boolean full = buffer.held.size() > limits.records() || buffer.bytes > limits.bytes();
        if (full && limits instanceof BufferLimits.Strict) {
            throw new StreamsException(name + " buffer exceeded its max capacity; raise its limits");
        }
        return full;
    }
    /** Shows a suppressed row as it was before the suppression. */
    public TableReader rows(OperatorContext context, TableReader parent) {
        SuppressBuffer buffer = context.api().getStateStore(name);
        Codec keys = context.keys(keySerde, name + "-changelog");
        Codec values = context.values(valueSerde, name + "-changelog");
        return (key, time) -> {
            BufferedUpdate held = buffer.held.get(Bytes.wrap(keys.write(new RecordHeaders(), key)));
            return held == null
                    ? parent.get(key)
                    : ValueAndTimestamp.make(
                            values.read(held.source().headers(), held.prior()), ValueFormat.NO_TIMESTAMP);
        };
    }

    @Override
    public StateStore build() {
        return new SuppressBuffer(name);
    }

    @Override
    public boolean loggingEnabled() {
        return limits.log() != null;
    }

    @Override
    public Map<String, String> logConfig() {
        return Objects.requireNonNullElse(limits.log(), Map.of());
    }

    @Override
    public Suppress withCachingEnabled() {
        return this;
    }

    @Override
    public Suppress withCachingDisabled() {
        return this;
    }

    @Override
    public Suppress withLoggingDisabled() {
        return withLoggingEnabled(null);
    }

    @Override
    public Suppress withLoggingEnabled(@Nullable Map<String, String> config) {
        return new Suppress(
                name, waitMs, finalResults, (BufferLimits<?>) limits.withLoggingEnabled(config), keySerde, valueSerde);
    }
}

package io.ottla.streams.operator;

import io.ottla.streams.task.BaseContext;
import io.ottla.streams.task.Origin;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.Cancellable;
import org.apache.kafka.streams.processor.ProcessorContext;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.Punctuator;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.StateRestoreCallback;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.To;
import org.jspecify.annotations.Nullable;

/** The context of a value transformer, which cannot forward records. */
public final class TransformerContext extends BaseContext implements ProcessorContext {
    private final OperatorContext context;

    /** Wraps the context of the operator that runs the transformer. */
    public TransformerContext(OperatorContext context) {
        super(context.task());
        this.context = context;
    }

    private RecordContext source() {
        return Objects.requireNonNullElseGet(context.task().recordContext(), () -> Origin.at(0));
    }

    @Override
    public String topic() {
        return source().topic();
    }

    @Override
    public int partition() {
        return source().partition();
    }

    @Override
    public long offset() {
        return source().offset();
    }

    @Override
    public long timestamp() {
        return source().timestamp();
    }

    @Override
    public Headers headers() {
        return source().headers();
    }

    @Override
    public void commit() {
        context.api().commit();
    }

    @Override
    public long currentStreamTimeMs() {
        return context.api().currentStreamTimeMs();
    }

    @Override
    public <K, V> void forward(K key, V value) {
        forward(key, value, To.all());
    }

    @Override
    public <K, V> void forward(K key, V value, To to) {
        throw new StreamsException("A value transformer cannot forward; return the value instead");
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // Kafka's signature.
    @Override
    public <S extends StateStore> S getStateStore(String name) {
        return context.api().getStateStore(name);
    }

    @Override
    public void register(StateStore store, StateRestoreCallback callback) {
        context.task().register(store, callback);
    }

    @Override
    public Cancellable schedule(Duration interval, PunctuationType type, Punctuator action) {
        return schedule(null, interval, type, action);
    }

    @Override
    public Cancellable schedule(@Nullable Instant start, Duration interval, PunctuationType type, Punctuator action) {
        return context.api().schedule(start, interval, type, action);
    }
}

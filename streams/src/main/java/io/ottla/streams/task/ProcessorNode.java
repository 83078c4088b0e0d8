package io.ottla.streams.task;

import io.ottla.streams.metrics.EndToEnd;
import java.util.Objects;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.api.FixedKeyProcessor;
import org.apache.kafka.streams.processor.api.InternalFixedKeyRecordFactory;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.Nullable;

/** Runs a processor and reports its failures. */
final class ProcessorNode implements Receiver {
    private final NodeContext context;
    private @Nullable EndToEnd age;
    private final @Nullable Processor<Object, Object, Object, Object> processor;
    private final @Nullable FixedKeyProcessor<Object, Object, Object> fixedKey;

    @SuppressWarnings("unchecked") // Records hold plain objects.
    ProcessorNode(NodeContext context, Object made) {
        this.context = context;
        processor = made instanceof Processor ? (Processor<Object, Object, Object, Object>) made : null;
        fixedKey = processor == null ? (FixedKeyProcessor<Object, Object, Object>) made : null;
    }

    @Override
    public String name() {
        return context.name();
    }

    void init() {
        age = context.terminal() ? context.task().meters.endToEnd(name()) : null;
        try {
            if (processor != null) {
                Initializing.run(context, () -> processor.init(context));
            } else {
                Objects.requireNonNull(fixedKey).init(context);
            }
        } catch (RuntimeException e) {
            throw new StreamsException("failed to initialize processor " + name(), e);
        }
    }

    @Override
    public void receive(Record<Object, Object> record) {
        try {
            if (processor != null) {
                processor.process(record);
            } else {
                Objects.requireNonNull(fixedKey).process(InternalFixedKeyRecordFactory.create(record));
            }
        } catch (Exception e) {
            context.task().failures.processing(name(), record, e);
        }
        if (age != null) {
            age.record(context.currentSystemTimeMs(), record.timestamp());
        }
    }

    void close() {
        if (processor != null) {
            processor.close();
        } else {
            Objects.requireNonNull(fixedKey).close();
        }
    }
}

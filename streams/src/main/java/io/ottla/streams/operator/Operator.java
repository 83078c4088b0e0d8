package io.ottla.streams.operator;

import io.ottla.streams.task.Initializing;
import io.ottla.streams.task.NodeContext;
import java.util.ArrayList;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.Nullable;

/** A step of the DSL. Opening it in a task gives the function that handles records. */
public interface Operator {
    /** Prepares the step for one task. */
    Consumer<Record<Object, Object>> open(OperatorContext context);

    /** Passes on the records that have a key, and drops the others. */
    static Operator keyed() {
        return context -> record -> {
            if (!context.drop(record.key() == null, "its key is null")) {
                context.forward(record);
            }
        };
    }

    /** This step as a processor. */
    default ProcessorSupplier<Object, Object, Object, Object> supplier() {
        return () -> new Processor<Object, Object, Object, Object>() {
            private @Nullable OperatorContext opened;
            private @Nullable Consumer<Record<Object, Object>> handler;

            @Override
            public void init(ProcessorContext<Object, Object> context) {
                NodeContext node = Initializing.nodeOf(context);
                opened = new OperatorContext(context, node.task(), node.name(), new ArrayList<>());
                handler = open(opened);
            }

            @Override
            public void process(Record<Object, Object> record) {
                Objects.requireNonNull(handler).accept(record);
            }

            @Override
            public void close() {
                Objects.requireNonNull(opened).closers().forEach(Runnable::run);
            }
        };
    }
}

package io.ottla.streams.task;

import java.util.Objects;
import org.apache.kafka.streams.processor.api.ProcessingContext;

/** Finds the node of a processor whose context a ProcessorWrapper has replaced. */
public final class Initializing {
    private static final ThreadLocal<NodeContext> CURRENT = new ThreadLocal<>();

    private Initializing() {}

    static void run(NodeContext node, Runnable init) {
        CURRENT.set(node);
        try {
            init.run();
        } finally {
            CURRENT.remove();
        }
    }

    /** The context that the engine made for the processor that is being initialized. */
    public static NodeContext nodeOf(ProcessingContext context) {
        return context instanceof NodeContext node
                ? node
                : Objects.requireNonNull(CURRENT.get(), "A wrapper must initialize its processor in init()");
    }
}

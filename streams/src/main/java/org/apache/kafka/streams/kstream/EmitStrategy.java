package org.apache.kafka.streams.kstream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** When a windowed aggregation emits results. */
public interface EmitStrategy {
    /** Unused; the published interface exposes it. */
    Logger log = LoggerFactory.getLogger(EmitStrategy.class);

    StrategyType type();

    static EmitStrategy onWindowClose() {
        return () -> StrategyType.ON_WINDOW_CLOSE;
    }

    static EmitStrategy onWindowUpdate() {
        return () -> StrategyType.ON_WINDOW_UPDATE;
    }

    /** Each update of a window, or only its final result. */
    enum StrategyType {
        ON_WINDOW_UPDATE,
        ON_WINDOW_CLOSE;

        public static EmitStrategy forType(StrategyType type) {
            return () -> type;
        }
    }
}

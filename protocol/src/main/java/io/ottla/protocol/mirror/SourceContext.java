package io.ottla.protocol.mirror;

import io.ottla.actors.mirror.LinkSettings;
import io.ottla.actors.partition.state.mirror.SourceAnswer.Problem;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * What the connections of a link share.
 *
 * @param owner runs tasks later, on the thread that owns the link's state
 * @param steadyMs a monotonic clock
 * @param problems told why a connection failed
 */
record SourceContext(
        LinkSettings settings,
        SourceNetwork network,
        Executor owner,
        LongSupplier steadyMs,
        Consumer<Problem> problems) {
    long nowMs() {
        return steadyMs.getAsLong();
    }
}

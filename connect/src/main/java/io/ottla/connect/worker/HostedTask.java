package io.ottla.connect.worker;

import io.ottla.connect.definition.ConnectorDefinition;
import io.ottla.connect.offsets.OffsetTopic;
import io.ottla.connect.sink.SinkLoop;
import io.ottla.connect.source.SourceLoop;
import io.ottla.connect.task.TaskListener;
import io.ottla.connect.task.TaskMemory;
import io.ottla.connect.task.TaskReport;
import io.ottla.connect.task.TaskScope;
import io.ottla.connect.task.TaskSpec;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a source or sink task. A task that begins paused is not started until it is resumed. */
final class HostedTask extends ControlledRun implements TaskRun {
    private final Supplier<ConnectorDefinition> definition;
    private final TaskSpec spec;
    private final TaskListener listener;
    private final OffsetTopic offsets;
    private volatile TaskMemory memory = new TaskMemory(0);
    private volatile @Nullable Map<String, String> resolved;
    private volatile boolean sink;

    HostedTask(Supplier<ConnectorDefinition> definition, TaskSpec spec, TaskListener listener, OffsetTopic offsets) {
        super(definition);
        this.definition = definition;
        this.spec = spec;
        this.listener = listener;
        this.offsets = offsets;
    }

    @Override
    protected void execute(ConnectorDefinition connector) {
        sink = connector.isSink();
        resolved = connector.config();
        TaskScope scope = new TaskScope(spec, connector, this, memory, listener);
        while (isPaused() && !isStopping()) {
            scope.announce(true);
            await(1000);
        }
        // A former owner must not restart: it would fence its successor.
        if (!scope.confirmOwnership()) {
            return;
        }
        if (sink) {
            new SinkLoop(scope).run();
        } else {
            new SourceLoop(scope, offsets).run();
        }
    }

    /** Continues the task's earlier runs. Call it before {@link #run}. */
    void remember(TaskMemory earlier) {
        memory = earlier;
    }

    /** Whether the connector's settings resolve to other values than when the task started. Calls config providers. */
    boolean hasOldSecrets() {
        Map<String, String> started = resolved;
        return started != null && !started.equals(definition.get().config());
    }

    /** Nothing fences a sink at its target. One that is still starting has no records, and gets none once it is stopped. */
    @Override
    public boolean mayOverwrite() {
        String call = timer().current();
        return sink && !"load".equals(call) && !"start".equals(call);
    }

    @Override
    public TaskReport report() {
        return memory.meter().report(timer(), sink);
    }
}

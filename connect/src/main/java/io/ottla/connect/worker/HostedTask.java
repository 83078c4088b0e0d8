package io.ottla.connect.worker;

import io.ottla.connect.definition.ConnectorDefinition;
import io.ottla.connect.offsets.OffsetTopic;
import io.ottla.connect.sink.SinkLoop;
import io.ottla.connect.source.SourceLoop;
import io.ottla.connect.task.TaskListener;
import io.ottla.connect.task.TaskMeter;
import io.ottla.connect.task.TaskReport;
import io.ottla.connect.task.TaskScope;
import io.ottla.connect.task.TaskSpec;
import java.util.function.Supplier;

/** Runs a source or sink task. A task that begins paused is not started until it is resumed. */
final class HostedTask extends ControlledRun implements TaskRun {
    private final TaskMeter meter = new TaskMeter();
    private final TaskSpec spec;
    private final TaskListener listener;
    private final OffsetTopic offsets;
    private volatile boolean sink;

    HostedTask(Supplier<ConnectorDefinition> definition, TaskSpec spec, TaskListener listener, OffsetTopic offsets) {
        super(definition);
        this.spec = spec;
        this.listener = listener;
        this.offsets = offsets;
    }

    @Override
    protected void execute(ConnectorDefinition connector) {
        sink = connector.isSink();
        TaskScope scope = new TaskScope(spec, connector, this, meter, listener);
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

    @Override
    public TaskReport report() {
        return meter.report(timer(), sink);
    }
}

package io.ottla.connect.worker;

import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.Assignment;
import io.ottla.connect.state.Leases;
import io.ottla.connect.state.Status;
import io.ottla.connect.state.Unit;
import io.ottla.connect.task.TaskListener;
import io.ottla.connect.task.TaskSpec;
import io.ottla.parts.worker.Pipe;
import io.ottla.parts.worker.Threads;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Creates connectors and tasks from plugins, and forwards their events to the node. */
record PluginRunFactory(PluginHost host, Pipe node, MemoryGuard memory, Leases leases, Set<Unit> crashed)
        implements RunFactory {

    @Override
    public Run create(Assignment assignment, Consumer<Status.State> onState) {
        Unit unit = assignment.unit();
        Events events = new Events(assignment, onState, node, leases);
        return unit.hasTask()
                ? host.task(
                        new TaskSpec(
                                unit.connector(), unit.task(), assignment.connectorConfig(), assignment.taskConfig()),
                        events)
                : host.connector(unit.connector(), assignment.connectorConfig(), events);
    }

    @Override
    public void execute(Unit unit, Run run) {
        if (crashed.remove(unit) && run instanceof ControlledRun controlled) {
            controlled.markRetry();
        }
        memory.runFor(unit.connector(), run::run);
    }

    @Override
    public ThreadGroup threadGroup(Unit unit) {
        return memory.groupOf(unit.connector());
    }

    private record Events(Assignment assignment, Consumer<Status.State> onState, Pipe node, Leases leases)
            implements TaskListener, ConnectorRun.Listener {
        @Override
        public void running() {
            onState.accept(Status.State.RUNNING);
        }

        @Override
        public void paused() {
            onState.accept(Status.State.PAUSED);
        }

        @Override
        public void taskConfigs(List<Map<String, String>> configs) {

            node.send(new Message.TaskConfigs(assignment.unit().connector(), assignment.version(), configs));
        }

        @Override
        public void secretsExpired() {
            node.send(new Message.SecretsExpired(assignment.unit().connector()));
        }

        @Override
        public void topicUsed(String topic) {
            node.send(new Message.TopicUsed(assignment.unit(), topic));
        }

        @Override
        public boolean hasLease() {
            return leases.isValid(assignment.unit(), Threads.nowMs());
        }

        @Override
        public boolean confirmOwnership() {
            return node.ask(id -> new Message.Confirm(id, assignment)).body().booleanValue();
        }
    }
}

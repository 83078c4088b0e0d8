package io.ottla.connect.pipeline;

import io.ottla.clients.Outages;
import io.ottla.clients.RetryPauses;
import io.ottla.connect.convert.ServiceUnavailable;
import io.ottla.connect.definition.Component;
import io.ottla.connect.plugin.Loaded;
import io.ottla.connect.task.PluginTimer;
import io.ottla.connect.task.RunControl;
import io.ottla.connect.task.TaskMeter;
import io.ottla.connect.task.TaskScope;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.metrics.Monitorable;
import org.apache.kafka.connect.errors.RetriableException;

/** A converter, transform or predicate of one task. Calls are retried as {@code errors.retry.*} says. */
record Step<T>(TaskScope scope, RecordFailure.Stage stage, Loaded<T> plugin) {
    private static final long FIRST_DELAY_MS = 300;
    /** Configures the plugin. It is closed with the task. */
    static <T> Step<T> open(
            TaskScope scope,
            RecordFailure.Stage stage,
            Component component,
            Loaded<T> plugin,
            BiConsumer<T, Map<String, String>> configure) {
        scope.control().own(plugin).run(instance -> {
            scope.timer().run("configure", () -> configure.accept(instance, component.settings()));
            if (instance instanceof Monitorable monitorable) {
                String key = component.key();
                monitorable.withPluginMetrics(scope.pluginMetrics(
                        key.endsWith(".converter")
                                ? Map.of("converter", key.substring(0, key.indexOf('.')))
                                : Map.of(
                                        component.kind().restName(),
                                        key.substring(key.indexOf('.') + 1, key.lastIndexOf('.')))));
            }
        });
        return new Step<>(scope, stage, plugin);
    }
    /** The call's result; a {@link RecordFailure} is thrown if it keeps failing. */
    <R> R call(Function<T, R> call) {
        long firstFailureMs = 0;
        RetryPauses backoff = null;
        while (true) {
            try {
                return plugin.call(call);
            } catch (Exception e) {
                if (backoff == null) {
                    backoff = new RetryPauses(FIRST_DELAY_MS, scope.connector().number("errors.retry.delay.max.ms"));
                    firstFailureMs = PluginTimer.nowMs();
                }
                backOff(named(e), backoff, PluginTimer.nowMs() - firstFailureMs);
            }
        }
    }

    /** A plugin's converter reports an outage of its registry as it reports a bad record. */
    private Exception named(Exception error) {
        boolean converts = stage != RecordFailure.Stage.TRANSFORMATION;
        return converts && !(error instanceof ServiceUnavailable) && Outages.isOutage(error)
                ? new ServiceUnavailable(error)
                : error;
    }

    private void backOff(Exception error, RetryPauses backoff, long elapsedMs) {
        scope.meter().add(TaskMeter.Measure.FAILURES, 1);
        scope.meter().error(error);
        long timeout = scope.connector().number("errors.retry.timeout");
        long left = timeout < 0 ? Long.MAX_VALUE : timeout - elapsedMs;
        if (!(error instanceof RetriableException) || left <= 0) {
            throw error instanceof ServiceUnavailable unavailable
                    ? unavailable
                    : new RecordFailure(stage, plugin.instance().getClass(), error);
        }
        scope.control().await(Math.min(left, backoff.nextMs()));
        if (scope.control().isStopping()) {
            throw new RunControl.Stopped();
        }
        scope.meter().add(TaskMeter.Measure.RETRIES, 1);
    }
}

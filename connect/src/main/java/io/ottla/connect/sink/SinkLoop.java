package io.ottla.connect.sink;

import io.ottla.connect.definition.ConnectorKeys;
import io.ottla.connect.pipeline.Converters;
import io.ottla.connect.pipeline.RecordFailure;
import io.ottla.connect.pipeline.Transforms;
import io.ottla.connect.state.EarlyCommits;
import io.ottla.connect.task.PluginTimer;
import io.ottla.connect.task.RunControl;
import io.ottla.connect.task.TaskMeter;
import io.ottla.connect.task.TaskScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.runtime.InternalSinkRecord;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * Feeds a sink task from its consumer. The consumer is a static member, so a successor on another node gets the
 * partitions without waiting for a session timeout, and fences this one.
 */
public final class SinkLoop {
    private static final long POLL_MS = 200;
    private static final long LAG_INTERVAL_MS = 2000;
    private final TaskScope scope;
    private final RunControl control;
    private final Converters converters;
    private final Transforms<SinkRecord> transforms;
    private final SinkErrors errors;
    private final SinkContext context;
    private final SinkTask task;
    private final Consumer<byte[], byte[]> consumer;
    private final SinkPartitions partitions;
    private final SinkLag lags;
    private final EarlyCommits earlyCommits = new EarlyCommits();
    private long putMs = PluginTimer.nowMs();
    private long delayMs = POLL_MS;
    private boolean arriving;
    private boolean caughtUp;
    private boolean partlyBlocked;
    /** Creates the task, its plugins and its consumer. */
    public SinkLoop(TaskScope scope) {
        this.scope = scope;
        control = scope.control();
        converters = new Converters(scope);
        transforms = new Transforms<>(scope);
        task = scope.newTask(SinkTask.class);
        errors = new SinkErrors(scope, converters);

        Map<String, String> settings = scope.connector().consumerSettings("connector-consumer-" + scope.spec());
        settings.putIfAbsent(
                "group.instance.id",
                scope.connector().memberPrefix() + scope.spec().task());
        Predecessor.remove(scope, settings);
        consumer = scope.connector().environment().clients().consumer(settings);
        lags = SinkLag.of(scope, consumer, settings);
        context = new SinkContext(scope, errors, consumer);
        partitions = new SinkPartitions(scope, task, context, errors, consumer);
    }
    /** Runs until the task is stopped or fails. */
    public void run() {
        // A failed task stays in the group, so that its restart causes no rebalance.
        control.atEnd(() -> consumer.close(CloseOptions.timeout(Duration.ofSeconds(2))
                .withGroupMembershipOperation(
                        control.isAbandoned() || !control.isStopping()
                                ? GroupMembershipOperation.REMAIN_IN_GROUP
                                : GroupMembershipOperation.LEAVE_GROUP)));
        List<String> topics = ConnectorKeys.list(scope.connector().config().get("topics"));
        if (topics.isEmpty()) {
            consumer.subscribe(Pattern.compile(scope.connector().text("topics.regex")), partitions);
        } else {
            consumer.subscribe(topics, partitions);
        }
        control.atEnd(() -> scope.timer().run("stop", task::stop));
        scope.timer().run("start", () -> {
            Map<String, String> settings = scope.taskConfig();
            IcebergCoordinator.position(scope.connector(), settings);
            task.initialize(context);
            task.start(settings);
        });
        control.atEnd(() -> partitions.release(context.assignment(), true));
        control.onStop(consumer::wakeup);
        try {
            consume();
        } catch (WakeupException woken) {
            if (!control.isStopping()) {
                throw woken;
            }
        } catch (FencedInstanceIdException e) {
            // A flush could overwrite what the successor has written.
            control.atEnd(() -> partitions.release(context.assignment(), false));
            throw e;
        }
    }

    private void consume() {
        long intervalMs = scope.worker().commitIntervalMs();
        long committedMs = PluginTimer.nowMs();
        long measuredMs = committedMs;
        boolean paused = false;
        scope.pulse().commitsEvery(scope.connector().ownCommitsMs().orElse(intervalMs));
        while (!control.isStopping()) {
            boolean wasPaused = paused;
            paused = control.isPaused();
            if (paused && !wasPaused) {
                // Nothing may reach the target after the status says PAUSED.
                partitions.commit(context.assignment(), false);
            }
            scope.announce(paused);
            boolean fetched = poll(paused);
            if (!paused && !control.isAbandoned() && (fetched || PluginTimer.nowMs() - putMs >= delayMs)) {
                put(fetched);
            }
            long now = PluginTimer.nowMs();
            if (!paused && (context.commitRequested.getAndSet(false) || now - committedMs >= intervalMs)) {
                partitions.commit(context.assignment(), false);
                committedMs = now;
            }
            if (now - measuredMs >= LAG_INTERVAL_MS) {
                measureLag();
                measuredMs = PluginTimer.nowMs();
            }
            rest();
        }
    }

    /** Returns whether records have arrived. */
    private boolean poll(boolean paused) {
        ConsumerRecords<byte[], byte[]> records =
                partitions.poll(Duration.ofMillis(paused ? POLL_MS : Math.min(POLL_MS, delayMs)));
        partitions
                .batch()
                .add(records.isEmpty() ? List.of() : scope.timer().call("convert", () -> convert(records)), records);
        arriving |= !records.isEmpty();
        caughtUp &= records.isEmpty();
        return !records.isEmpty();
    }

    private void put(boolean fetched) {
        scope.requireLease();
        boolean hasRecords = fetched || partitions.batch().size() > 0;
        boolean accepted = false;
        try {
            partitions.put();
            accepted = true;
        } catch (RetriableException e) {
            scope.meter().error(e);
            scope.meter().add(TaskMeter.Measure.RETRIES, 1);
        }
        putMs = PluginTimer.nowMs();
        delayMs = accepted && partitions.batch().size() > 0 ? 0 : context.takeDelayMs();
        if (accepted && hasRecords) {
            // The partitions that flow must not hide one that cannot.
            if (!partlyBlocked) {
                scope.pulse().step();
            }
            commitEarly();
        }
    }

    /**
     * The same record may fail again, and early commits keep the batches before it from repeating at each restart. Among
     * single records only the first is flushed. That reveals an outage, which a task with a buffer would not notice yet.
     */
    private void commitEarly() {
        if (partitions.batch().isSuspected() && !partitions.hasFlushed()) {
            partitions.commit(context.assignment(), false);
            if (!partitions.hasFlushed()) {
                control.await(context.takeDelayMs());
            }
        } else if (control.isRetry()
                && !partitions.batch().isSuspected()
                && earlyCommits.afterPut(PluginTimer.nowMs(), scope.worker().commitIntervalMs())) {
            context.requestCommit();
        }
    }

    private void rest() {
        if (caughtUp && scope.mayRest()) {
            scope.pulse().step();
            if (partitions.isCommitted()) {
                scope.pulse().commitStep();
            }
        }
    }

    private List<SinkRecord> convert(ConsumerRecords<byte[], byte[]> records) {
        scope.meter().add(TaskMeter.Measure.READ, records.count());
        records.partitions().forEach(partition -> scope.useTopic(partition.topic()));
        List<SinkRecord> converted = new ArrayList<>(records.count());
        for (ConsumerRecord<byte[], byte[]> record : records) {
            try {
                SinkRecord transformed = transforms.apply(converters.read(record));
                if (transformed != null) {
                    converted.add(new InternalSinkRecord(record, transformed));
                }
            } catch (RecordFailure failure) {
                errors.reject(record, failure);
            }
        }
        return converted;
    }

    private void measureLag() {
        Set<TopicPartition> assigned = context.assignment();
        scope.meter().set(TaskMeter.Measure.PARTITIONS, assigned.size());
        long unfetched = partitions.hasShare() ? lags.measure(assigned, arriving) : SinkLag.UNKNOWN;
        long nowMs = PluginTimer.nowMs();
        partlyBlocked = unfetched == SinkLag.LEADERLESS
                || partitions.isCircling()
                || lags.transactions().hangs(nowMs);
        long lag =
                unfetched < 0 ? SinkLag.UNKNOWN : unfetched + partitions.batch().size();
        scope.meter().lag(lag);
        scope.meter().uncommitted(partitions.uncommitted());
        arriving = false;
        caughtUp = lags.transactions().isCaughtUp(lag, nowMs) && !partitions.isCircling();
        if (!partitions.hasShare()) {
            scope.pulse().waitsFor("it has no partitions from its consumer group; check that its topics exist");
        } else if (partitions.isCircling()) {
            scope.pulse().waitsFor("the plugin keeps asking for the same records again; check its target");
        } else if (lag == SinkLag.UNKNOWN) {
            scope.pulse().waitsFor("its lag is unknown; check that its partitions have leaders");
        } else {
            scope.pulse()
                    .waitsFor(
                            context.paused.isEmpty()
                                    ? lags.transactions().oldest().orElse("it has lag, but gets no records")
                                    : "the plugin has paused its partitions");
        }
    }
}

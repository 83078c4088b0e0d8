package io.ottla.connect.source;

import static java.util.Objects.requireNonNullElse;

import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.offsets.OffsetTopic;
import io.ottla.connect.offsets.SourceOffsets;
import io.ottla.connect.offsets.state.AfterRetry;
import io.ottla.connect.pipeline.Converters;
import io.ottla.connect.pipeline.FailedRecords;
import io.ottla.connect.pipeline.RecordFailure;
import io.ottla.connect.pipeline.RecordWriter;
import io.ottla.connect.pipeline.Transforms;
import io.ottla.connect.task.PluginTimer;
import io.ottla.connect.task.RunControl;
import io.ottla.connect.task.TaskMeter;
import io.ottla.connect.task.TaskScope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.source.TransactionContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/** Polls a source task and passes its records through transforms and converters to a {@link Delivery}. */
public final class SourceLoop {
    private final TaskScope scope;
    private final RunControl control;
    private final Converters converters;
    private final Transforms<SourceRecord> transforms;
    private final SourceOffsets offsets;
    private final SourceTask task;

    /** The plugin has asked for a retry since its last record. */
    private boolean recovering;

    private record Context(
            TaskScope scope,
            OffsetStorageReader offsetStorageReader,
            @Nullable TransactionContext transactionContext,
            PluginMetrics pluginMetrics)
            implements SourceTaskContext {
        @Override
        public Map<String, String> configs() {
            return scope.taskConfig();
        }
    }
    /** Creates the task and its plugins. */
    public SourceLoop(TaskScope scope, OffsetTopic shared) {
        this.scope = scope;
        control = scope.control();
        converters = new Converters(scope);
        transforms = new Transforms<>(scope);
        task = scope.newTask(SourceTask.class);
        offsets = control.own(new SourceOffsets(scope.connector(), shared));
    }
    /** Runs until the task is stopped or fails. */
    public void run() {
        if (scope.worker().lacksExactlyOnceFor(scope.connector().config())) {
            throw new ConnectException(
                    "The connector has exactly.once.support=required, but this node lacks exactly.once.source.support=enabled");
        }
        boolean transactional = scope.worker().exactlyOnce();
        FailedRecords failed = new FailedRecords(scope);
        RecordWriter writer = new RecordWriter(scope, producerSettings(transactional));
        if (transactional && !fencePredecessor(writer.producer())) {
            return;
        }
        TransactionRequests requests = new TransactionRequests();
        Context context = new Context(
                scope,
                offsets,
                transactional && scope.connector().is("transaction.boundary", "connector") ? requests : null,
                scope.pluginMetrics(Map.of()));
        control.atEnd(() -> scope.timer().run("stop", task::stop));
        scope.timer().run("start", () -> {
            task.initialize(context);
            task.start(scope.taskConfig());
        });
        SourceCallbacks callbacks = new SourceCallbacks(scope, task);
        deliver(
                transactional
                        ? new ExactlyOnce(callbacks, offsets, failed, writer, requests)
                        : new AtLeastOnce(callbacks, offsets, failed, writer));
    }

    private boolean fencePredecessor(Producer<byte[], byte[]> producer) {
        if (!scope.confirmOwnership()) {
            return false;
        }
        producer.initTransactions();
        return scope.confirmOwnership();
    }

    private Map<String, String> producerSettings(boolean transactional) {
        Map<String, String> settings = scope.connector().producerSettings("connector-producer-" + scope.spec());
        if (transactional) {
            settings.put(
                    "transactional.id",
                    scope.worker()
                            .transactionalId(
                                    scope.spec().connector(), scope.spec().task()));
            settings.put("enable.idempotence", "true");
            settings.put("acks", "all");
            settings.putIfAbsent("transaction.timeout.ms", Long.toString(60_000 + ExactlyOnce.intervalMs(scope)));
        }
        return settings;
    }

    private void deliver(Delivery delivery) {
        boolean clean = false;
        try {
            while (!control.isStopping()) {
                scope.requireLease();
                if (scope.announce(control.isPaused())) {
                    control.await(500);
                } else {
                    poll().ifPresentOrElse(polled -> pass(polled, delivery), delivery::retrying);
                }
                delivery.endBatch();
            }
            clean = true;
        } finally {
            delivery.finish(clean);
        }
    }

    private void pass(List<SourceRecord> polled, Delivery delivery) {
        if (recovering) {
            recovering = switch (AfterRetry.of(
                    polled.isEmpty(), delivery.holdsRecords(), offsets.wereRead(), scope.mayRest())) {
                case WAIT -> true;
                case GO_ON -> false;
                case RESTART -> throw new RunControl.Stopped();
            };
        }
        if (!recovering) {
            delivery.polled(polled);
        }
        scope.requireLease();
        scope.timer().run(PluginTimer.SEND, () -> send(polled, delivery));
        if (delivery.isSettled() && scope.mayRest()) {
            scope.pulse().step();
        }
    }

    /** Empty if the plugin asks for a retry. */
    private Optional<List<SourceRecord>> poll() {
        long began = PluginTimer.nowMs();
        try {
            List<SourceRecord> records = scope.timer().call("poll", () -> {
                try {
                    return requireNonNullElse(task.poll(), List.<SourceRecord>of());
                } catch (InterruptedException e) {
                    throw new InterruptException(e);
                }
            });
            if (records.isEmpty()) {
                // Some plugins return at once when they have nothing, which would occupy a core.
                control.await(1);
            } else {
                scope.meter().add(TaskMeter.Measure.READ, records.size());
                scope.meter().add(TaskMeter.Measure.BATCH_MS, PluginTimer.nowMs() - began);
            }
            return Optional.of(records);
        } catch (RetriableException | org.apache.kafka.common.errors.RetriableException e) {
            scope.meter().error(e);
            scope.distrustRest();
            recovering = true;
            control.await(100);
            return Optional.empty();
        }
    }

    private void send(List<SourceRecord> records, Delivery delivery) {
        for (SourceRecord source : records) {
            scope.memory().polled(source);
            try {
                SourceRecord transformed = transforms.apply(source);
                ProducerRecord<byte[], byte[]> record = transformed == null ? null : converters.write(transformed);
                if (record != null && scope.useTopic(record.topic())) {
                    createTopic(record.topic());
                }
                delivery.send(source, record);
            } catch (RecordFailure failure) {
                delivery.reject(source, failure);
            }
        }
    }

    private void createTopic(String name) {
        if (Boolean.parseBoolean(scope.worker().text("topic.creation.enable", "true"))) {
            TopicRules.forTopic(scope.connector().config(), name).ifPresent(topic -> {
                try (Admin admin = scope.connector().newAdmin()) {
                    BrokerCalls.ensureTopic(admin, topic);
                }
            });
        }
    }
}

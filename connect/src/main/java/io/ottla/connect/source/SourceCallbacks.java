package io.ottla.connect.source;

import io.ottla.connect.task.TaskScope;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells a source task what was written. As in Kafka Connect, an exception in these callbacks does not fail the task. */
record SourceCallbacks(TaskScope scope, SourceTask task) {
    private static final Logger log = LoggerFactory.getLogger(SourceCallbacks.class);

    void commitRecord(SourceRecord record, @Nullable RecordMetadata metadata) {
        try {
            task.commitRecord(record, metadata);
        } catch (Throwable e) {
            failed("commitRecord", e);
        }
    }

    void commit() {
        try {
            task.commit();
        } catch (Throwable e) {
            failed("commit", e);
        }
    }

    /** An Error fails the task. Anything else is logged, also a checked exception that the method does not declare. */
    private void failed(String method, Throwable error) {
        if (error instanceof Error fatal) {
            throw fatal;
        }
        scope.meter().error(error);
        log.warn("task {}: {} failed: {}", scope.spec(), method, error.toString());
    }
}

package io.ottla.streams.task;

import org.apache.kafka.common.header.Headers;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;

/** Tells an error handler where a failure happened. */
public record ErrorContext(RecordContext source, String processorNodeId, TaskId taskId) implements ErrorHandlerContext {
    /** A failure at a node. The source is null outside a record or punctuation. */
    public ErrorContext(@Nullable RecordContext source, String processorNodeId, TaskId taskId) {
        this.source = source == null ? Origin.at(-1) : source;
        this.processorNodeId = processorNodeId;
        this.taskId = taskId;
    }

    @Override
    public String topic() {
        return source.topic();
    }

    @Override
    public int partition() {
        return source.partition();
    }

    @Override
    public long offset() {
        return source.offset();
    }

    @Override
    public long timestamp() {
        return source.timestamp();
    }

    @Override
    public Headers headers() {
        return source.headers();
    }

    @Override
    public byte[] sourceRawKey() {
        return source.sourceRawKey();
    }

    @Override
    public byte[] sourceRawValue() {
        return source.sourceRawValue();
    }

    @Override
    public String toString() {
        return "taskId=" + taskId + ", processor=" + processorNodeId + ", topic=" + topic() + ", partition="
                + partition() + ", offset=" + offset();
    }
}

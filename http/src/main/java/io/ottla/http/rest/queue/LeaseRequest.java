package io.ottla.http.rest.queue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A worker's request for records. With {@code maxRecords} 0, it waits only until the member has joined its group. */
final class LeaseRequest {
    /** A request waits at least this long for an answer from every leader, also if its own wait is shorter. */
    private static final long TIMEOUT_MS = 10_000;

    final Worker worker;
    final CompletableFuture<List<ConsumerRecord<byte[], byte[]>>> result = new CompletableFuture<>();

    private final int maxRecords;
    private final long waitMs;
    private long sinceMs;

    LeaseRequest(Worker worker, int maxRecords, long waitMs) {
        this.worker = worker;
        this.maxRecords = maxRecords;
        this.waitMs = waitMs;
    }

    void begin(long nowMs) {
        sinceMs = nowMs;
    }

    int wanted() {
        return Math.min(maxRecords, worker.room());
    }

    long sinceMs() {
        return sinceMs;
    }

    long deadlineMs() {
        return sinceMs + waitMs;
    }

    boolean hasTimedOut(long nowMs) {
        return nowMs >= sinceMs + Math.max(waitMs, TIMEOUT_MS);
    }

    void endEmpty() {
        result.complete(List.of());
    }
}

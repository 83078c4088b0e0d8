package io.ottla.protocol.metrics;

import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** The counters of one API. Any thread. */
public final class ApiMetrics {
    private final LongAdder requests = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final LatencyHistogram totalTime = new LatencyHistogram();
    private final ErrorCounts errors;

    ApiMetrics(ErrorCounts errors) {
        this.errors = errors;
    }

    /**
     * Counts a request that is done.
     *
     * @param startedNanos when the request was fully read, by {@link System#nanoTime}
     * @param nowNanos when its response was handed to the socket
     * @param requestBytes without the length field
     * @param responseBytes with the length field; 0 when it took no response
     */
    public void completed(long startedNanos, long nowNanos, long requestBytes, long responseBytes) {
        requests.increment();
        bytesIn.add(requestBytes);
        bytesOut.add(responseBytes);
        totalTime.record(nowNanos - startedNanos, nowNanos);
    }

    /** Counts every error code in a response, NONE included. */
    public boolean countErrors(ApiMessage response) {
        return ResponseErrors.count(response, errors);
    }

    /** Counts a request that failed without a response, as UNKNOWN_SERVER_ERROR. */
    public void failed() {
        errors.add(Errors.UNKNOWN_SERVER_ERROR.code());
    }

    /** Requests done. */
    public long requests() {
        return requests.sum();
    }

    /** How often each error was sent, by name. */
    public Map<String, Long> errors() {
        return errors.byName();
    }

    /** Bytes of requests. */
    public long bytesIn() {
        return bytesIn.sum();
    }

    /** Bytes of responses. */
    public long bytesOut() {
        return bytesOut.sum();
    }

    /** How long requests took. */
    public LatencyHistogram totalTime() {
        return totalTime;
    }
}

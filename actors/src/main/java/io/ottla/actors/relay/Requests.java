package io.ottla.actors.relay;

import io.ottla.actors.relay.state.Slowness;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Replication's requests to the store. It counts them, times them, and repeats those that fail at once. Each method waits for the store. Any thread. */
final class Requests {
    /** S3 fails a small share of all requests, and expects them again. */
    private static final int ATTEMPTS = 3;

    private final RelayHost host;
    private final Consumer<String> failed;
    private final LongAdder puts = new LongAdder();
    private final LongAdder gets = new LongAdder();
    private final LongAdder deletes = new LongAdder();
    private final LongAdder lists = new LongAdder();
    private final Slowness writes = new Slowness();
    private final Slowness reads = new Slowness();

    private interface Request<T> {
        T send() throws IOException;
    }

    /** {@code failed} is told when the store has been slow for long. */
    Requests(RelayHost host, Consumer<String> failed) {
        this.host = host;
        this.failed = failed;
    }

    void put(String object, List<byte[]> parts) throws IOException {
        long begunMs = host.uptimeMs();
        repeated(puts, () -> {
            host.store().put(object, parts);
            return object;
        });
        judge(writes, "writes", begunMs);
    }

    byte[] get(String object, int position, int length) throws IOException {
        long begunMs = host.uptimeMs();
        byte[] read = repeated(gets, () -> host.store().get(object, position, length));
        judge(reads, "reads", begunMs);
        return read;
    }

    void delete(List<String> objects) throws IOException {
        if (!objects.isEmpty()) {
            repeated(deletes, () -> {
                host.store().delete(objects);
                return objects;
            });
        }
    }

    void list(Consumer<String> visitor) throws IOException {
        repeated(lists, () -> {
            host.store().list(visitor);
            return visitor;
        });
    }

    Map<String, Long> byOperation() {
        return Map.of("put", puts.sum(), "get", gets.sum(), "delete", deletes.sum(), "list", lists.sum());
    }

    private <T> T repeated(LongAdder count, Request<T> request) throws IOException {
        long lastMs = host.uptimeMs() + host.times().slowMs();
        for (int attempt = 1; ; attempt++) {
            try {
                count.increment();
                return request.send();
            } catch (IOException failure) {
                if (attempt == ATTEMPTS || host.uptimeMs() > lastMs) {
                    throw failure;
                }
            }
        }
    }

    private void judge(Slowness kind, String name, long begunMs) {
        boolean lasts;
        synchronized (this) {
            lasts = kind.lasts(begunMs, host.uptimeMs(), host.times());
        }
        if (lasts) {
            failed.accept("the store's " + name + " keep taking more than "
                    + host.times().slowMs() + " ms");
        }
    }
}

package io.ottla.actors.relay;

import io.ottla.actors.relay.state.Pointer;
import io.ottla.actors.relay.state.Span;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Loads what pointers name, within a bound on memory. Any thread. */
final class Downloads {
    private final RelayHost host;
    private final Requests requests;
    private final Consumer<String> failed;

    /** A partition is in one load at most, and a load waits here only until its time-out. */
    private final Deque<Load> waiting = new ArrayDeque<>();

    private long heldBytes;

    /** {@code failed} is told why the store cannot be used. */
    Downloads(RelayHost host, Requests requests, Consumer<String> failed) {
        this.host = host;
        this.requests = requests;
        this.failed = failed;
    }

    CompletableFuture<List<Relay.Loaded>> load(List<List<Pointer>> wanted) {
        Load load = new Load(wanted);
        long patienceMs = host.times().patienceMs();
        synchronized (this) {
            waiting.add(load);
            admit();
        }
        long dueMs = host.uptimeMs() + patienceMs;
        // The timer must not hold the records.
        WeakReference<Load> timed = new WeakReference<>(load);
        host.after(patienceMs, () -> Optional.ofNullable(timed.get()).ifPresent(one -> one.timeOut(dueMs, patienceMs)));
        return load.result;
    }

    /** Whether hung loads hold half of the memory at most. */
    synchronized boolean hasRoom() {
        return heldBytes <= mostBytes() / 2;
    }

    private long mostBytes() {
        return (long) host.objectsAtOnce() * host.objectBytes();
    }

    private void admit() {

        while (!waiting.isEmpty() && (heldBytes == 0 || heldBytes + waiting.element().bytes <= mostBytes())) {
            Load load = waiting.remove();
            heldBytes += load.bytes;
            load.begunMs = host.uptimeMs();
            load.spans.forEach(span -> host.runBlocking(() -> load.read(span)));
        }
    }

    private final class Load {
        final CompletableFuture<List<Relay.Loaded>> result = new CompletableFuture<>();
        final List<Span> spans;
        final long bytes;
        volatile long begunMs = Long.MAX_VALUE;
        private final List<List<Pointer>> wanted;
        private final Map<Pointer, ByteBuffer> pieces = new ConcurrentHashMap<>();
        private final AtomicInteger unread;

        /** The reads under way, and then the partitions that have not released their records. */
        private final AtomicInteger users;

        Load(List<List<Pointer>> wanted) {
            this.wanted = wanted;
            this.spans = Span.covering(wanted.stream().flatMap(List::stream));
            this.bytes = spans.stream().mapToLong(Span::length).sum();
            this.unread = new AtomicInteger(spans.size());
            this.users = new AtomicInteger(spans.size());
        }

        void read(Span span) {
            try {
                if (!result.isDone()) {

                    byte[] read = requests.get(span.object(), span.position(), span.length());
                    for (Pointer pointer : span.pointers()) {
                        pieces.put(pointer, piece(pointer, read, pointer.position() - span.position()));
                    }
                    if (unread.decrementAndGet() == 0) {
                        handOver();
                    }
                }
            } catch (IOException | RuntimeException | OutOfMemoryError failure) {
                if (!result.isDone()) {
                    failed.accept(Relay.reasonOf(failure));
                    result.completeExceptionally(failure);
                }
            } finally {
                release();
            }
        }

        private ByteBuffer piece(Pointer pointer, byte[] read, int from) throws IOException {
            String object = pointer.object().text();
            if (Pointer.checksumOf(read, from, pointer.length()) != pointer.checksum()) {
                throw new IOException("the store has returned other bytes than those of the object " + object);
            }
            return pointer.encrypted()
                    ? ByteBuffer.wrap(host.store()
                            .open(object, pointer.position(), Arrays.copyOfRange(read, from, from + pointer.length())))
                    : ByteBuffer.wrap(read).slice(from, pointer.length());
        }

        private void handOver() {
            List<Relay.Loaded> loaded = wanted.stream()
                    .map(pointers -> new Relay.Loaded(joined(pointers), this::release))
                    .toList();
            pieces.clear();
            users.addAndGet(loaded.size());
            if (!result.complete(loaded)) {
                loaded.forEach(one -> release());
            }
        }

        private ByteBuffer joined(List<Pointer> pointers) {
            List<ByteBuffer> parts = pointers.stream().map(pieces::get).toList();
            if (parts.size() == 1) {
                return parts.getFirst();
            }
            ByteBuffer all = ByteBuffer.allocate(
                    parts.stream().mapToInt(ByteBuffer::remaining).sum());
            parts.forEach(all::put);
            return all.flip();
        }

        /** Neither a wait for memory nor a pause of this process is the store's fault. */
        void timeOut(long dueMs, long patienceMs) {
            synchronized (Downloads.this) {
                waiting.remove(this);
            }
            String reason = "a read from the store has not ended within " + patienceMs + " ms";
            if (!result.isDone() && begunMs <= dueMs - patienceMs / 2 && host.uptimeMs() < dueMs + patienceMs / 2) {
                failed.accept(reason);
            }
            result.completeExceptionally(new TimeoutException(reason));
        }

        private void release() {
            if (users.decrementAndGet() == 0) {
                synchronized (Downloads.this) {
                    heldBytes -= bytes;
                    admit();
                }
            }
        }
    }
}

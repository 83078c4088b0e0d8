package io.ottla.benchmarks.ceilings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Clients that take turns at a fixed rate, each on a thread of its own. A client that falls behind does less. */
final class PacedClients implements Traffic {

    /** One client. Its step blocks until the broker has answered, and returns the units of work. */
    record Client(Callable<Integer> step, AutoCloseable connection) {}

    private final List<Client> clients;
    private final long pauseNanos;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    PacedClients(List<Client> clients, int stepsPerSecond) throws Exception {
        this.clients = clients;
        this.pauseNanos = TimeUnit.SECONDS.toNanos(1) / stepsPerSecond;
        for (Future<Integer> first :
                threads.invokeAll(clients.stream().map(Client::step).toList())) {
            first.get();
        }
    }

    @Override
    public long run(Duration length) throws Exception {
        long start = System.nanoTime();
        long end = start + length.toNanos();
        AtomicLong units = new AtomicLong();
        List<Future<?>> running = new ArrayList<>();
        for (Client client : clients) {
            long first = start + running.size() * pauseNanos;
            running.add(threads.submit(() -> {
                for (long due = first; Math.max(due, System.nanoTime()) < end; due += clients.size() * pauseNanos) {
                    TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
                    units.addAndGet(client.step().call());
                }
                return null;
            }));
        }
        for (Future<?> one : running) {
            one.get();
        }
        return units.get();
    }

    @Override
    public void close() throws Exception {
        threads.shutdown();
        for (Client client : clients) {
            client.connection().close();
        }
    }
}

package io.ottla.parts.worker;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The entry point of a {@link WorkerProcess}. It ends when its pipe closes. */
public final class WorkerMain {
    static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final long HEARTBEAT_MS = 1_000;

    /** The first message to a worker. */
    record Start(String workerClass, Map<String, String> settings) implements PipeMessage {}

    /** The worker serves at this address. It repeats the message as its heartbeat. */
    record Serving(String address) implements PipeMessage {}

    /** The node's answer to each heartbeat. */
    record News(Map<String, String> values) implements PipeMessage {}

    private WorkerMain() {}

    /** Runs the {@link Worker} that the node names. Takes no arguments. */
    public static void main(String[] arguments) {
        Pipe node = Pipe.toNode();
        CompletableFuture<Worker> serving = new CompletableFuture<>();
        try {
            node.read(message -> {
                if (message instanceof Start start) {
                    new Thread(() -> serve(start, node, serving), "worker-main").start();
                } else if (message instanceof News news) {
                    serving.join().hear(news.values());
                }
            });
        } finally {
            exit(0);
        }
    }

    private static void serve(Start start, Pipe node, CompletableFuture<Worker> serving) {
        byte[] heartbeat;
        try {
            Worker worker = Class.forName(start.workerClass())
                    .asSubclass(Worker.class)
                    .getConstructor()
                    .newInstance();
            heartbeat = Pipe.encode(new Serving(worker.start(start.settings())));
            Runtime.getRuntime().addShutdownHook(new Thread(worker::stop, "worker-stop"));
            serving.complete(worker);
        } catch (Exception | LinkageError e) {
            node.write(Pipe.encode(new PipeMessage.StartFailed(e.toString())));
            exit(1);
            return;
        }
        while (true) {
            node.write(heartbeat);
            Threads.pause(HEARTBEAT_MS);
        }
    }

    /** Halts if shutdown hooks hang. */
    @SuppressWarnings("SystemExitOutsideMain") // This class owns its process.
    private static void exit(int code) {
        CompletableFuture.delayedExecutor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> Runtime.getRuntime().halt(code));
        System.exit(code);
    }
}

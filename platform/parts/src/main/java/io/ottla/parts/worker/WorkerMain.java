package io.ottla.parts.worker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The entry point of a worker process. Settings come on standard input, where other users cannot see them. The kernel
 * closes that pipe when the node ends, even by {@code kill -9}, and the worker then ends too.
 */
public final class WorkerMain {
    static final String READY = "ottla-worker-ready ";
    static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private WorkerMain() {}

    /** Runs the {@link Worker} whose class the only argument names. */
    public static void main(String[] arguments) throws IOException {
        DataInputStream fromNode = new DataInputStream(System.in);
        PrintStream toNode = System.out;
        System.setIn(InputStream.nullInputStream());
        System.setOut(System.err);
        Map<String, String> settings = read(fromNode);
        new Thread(() -> start(arguments[0], settings, toNode), "worker-start").start();
        try {
            fromNode.transferTo(OutputStream.nullOutputStream());
        } finally {
            exit(0);
        }
    }

    static void write(Map<String, String> settings, OutputStream toWorker) throws IOException {
        Properties properties = new Properties();
        settings.forEach(properties::setProperty);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        properties.store(bytes, null);
        new DataOutputStream(toWorker).writeInt(bytes.size());
        bytes.writeTo(toWorker);
        toWorker.flush();
    }

    private static Map<String, String> read(DataInputStream fromNode) throws IOException {
        Properties properties = new Properties();
        properties.load(new ByteArrayInputStream(fromNode.readNBytes(fromNode.readInt())));
        return properties.stringPropertyNames().stream()
                .collect(Collectors.toMap(name -> name, properties::getProperty));
    }

    private static void start(String className, Map<String, String> settings, PrintStream toNode) {
        try {
            Worker worker = Class.forName(className)
                    .asSubclass(Worker.class)
                    .getConstructor()
                    .newInstance();
            String address = worker.start(settings);
            Runtime.getRuntime().addShutdownHook(new Thread(worker::stop, "worker-stop"));
            toNode.println(READY + address);
            toNode.flush();
        } catch (Exception | LinkageError e) {
            System.err.println("worker " + className + " cannot start: " + e);
            exit(1);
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

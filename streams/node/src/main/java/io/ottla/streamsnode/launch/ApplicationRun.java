package io.ottla.streamsnode.launch;

import io.ottla.streamsnode.host.ApplicationHost;
import io.ottla.streamsnode.wire.Registration;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Runs an application in this JVM, beside the node that has the data folder. A node never calls this. */
public record ApplicationRun(
        Path file,
        Optional<String> mainClass,
        List<String> arguments,
        Map<String, String> overrides,
        Path dataDirectory) {
    private static final long POLL_MS = 200;
    /** How long an application has to replace a failed instance. */
    private static final long FAILURE_GRACE_MS = 10_000;

    private static final int MAX_CAUSES = 20;
    private static final String NODE_JOURNAL = "quorum";

    /** Returns when the application's threads have ended or it was stopped. Throws {@link LaunchException} if it failed. */
    public void run() {

        if (!Files.isDirectory(dataDirectory.resolve(NODE_JOURNAL))) {
            throw new LaunchException(
                    dataDirectory + " is not a node's data folder; start a node and name its folder with --data");
        }
        ApplicationJar jar = ApplicationJar.open(file, mainClass, Registration.folder(dataDirectory));
        try (ApplicationHost host = ApplicationHost.start(dataDirectory, overrides, jar.loader())) {
            Runtime.getRuntime().addShutdownHook(new Thread(host::close, "streams-stop"));
            runToEnd(jar, host);
        } catch (IOException e) {
            throw new LaunchException(
                    "cannot register in " + dataDirectory + " (" + e + "); run as the node's user", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LaunchException("interrupted", e);
        }
    }

    private void runToEnd(ApplicationJar jar, ApplicationHost host) throws InterruptedException {
        CompletableFuture<Throwable> thrown = new CompletableFuture<>();
        ThreadGroup threads = new ThreadGroup("application");
        Thread main = new Thread(threads, () -> invoke(jar.main(), thrown), "main");
        main.setContextClassLoader(jar.loader());
        main.setDaemon(false);
        main.start();
        long failedMs = 0;
        while (!thrown.isDone()
                && failedMs < FAILURE_GRACE_MS
                && !((host.stopRequested() || haveEnded(threads)) && host.isIdle())) {
            Thread.sleep(POLL_MS);
            failedMs = host.hasFailed() ? failedMs + POLL_MS : 0;
        }
        if (thrown.isDone()) {
            throw new LaunchException("its main method threw " + explain(thrown.join()), thrown.join());
        }
        Optional<String> failure = host.failure();
        if (failure.isPresent()) {
            throw new LaunchException(failure.get());
        }
    }

    static String explain(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(cause -> cause instanceof LinkageError
                        && cause.toString().replace('/', '.').contains("org.apache.kafka."))
                .findFirst()
                .map(cause -> cause + "; rebuild it against Kafka 4, without deprecated or internal API")
                .orElseGet(failure::toString);
    }

    private void invoke(Method main, CompletableFuture<Throwable> thrown) {
        try {
            main.invoke(null, (Object) arguments.toArray(String[]::new));
        } catch (ReflectiveOperationException | LinkageError e) {
            thrown.complete(Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    private static boolean haveEnded(ThreadGroup group) {
        Thread[] threads = new Thread[group.activeCount() + 1];
        int count = group.enumerate(threads);
        return count < threads.length && Arrays.stream(threads, 0, count).allMatch(Thread::isDaemon);
    }
}

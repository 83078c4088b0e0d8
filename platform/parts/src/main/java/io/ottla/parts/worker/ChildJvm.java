package io.ottla.parts.worker;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One run of a child JVM with this JVM's class path and log. Secrets reach it by its {@link Pipe}, where other
 * users cannot see them. The kernel closes that pipe when the node ends, even by {@code kill -9}, and the child must then
 * exit. A child that stays silent for too long is killed. Thread-safe.
 */
public final class ChildJvm {
    /** The usual time after which a silent child counts as hung. */
    public static final Duration SILENCE_LIMIT = Duration.ofSeconds(60);

    /** Silence is counted in checks, so that a pause of the node itself does not count against the child. */
    private static final int CHECKS_PER_LIMIT = 60;

    private static final int MAX_FIRST_WORDS = 500;

    private final Command command;
    private final Process process;
    private final Pipe pipe;
    private final long startedMs = Threads.nowMs();
    private final AtomicInteger silentChecks = new AtomicInteger();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private final CompletableFuture<Boolean> errorsCopied = new CompletableFuture<>();
    private volatile String firstWords = "";
    private volatile boolean spoke;
    private volatile boolean idle;
    private volatile boolean hung;
    private volatile @Nullable String startFailure;

    /**
     * What to run. The main class opens {@link Pipe#toNode}.
     *
     * @param name names the child in logs and its threads
     * @param stopTimeout a child that has not exited this long after {@link #stop} is killed
     */
    public record Command(
            String name, String mainClass, List<String> options, Duration stopTimeout, Duration silenceLimit) {}

    private ChildJvm(Command command, Process process) {
        this.command = command;
        this.process = process;
        pipe = new Pipe(command.name(), process.getInputStream(), process.getOutputStream(), this::kill);
    }

    /** Starts the process. The receiver runs on the thread that reads the pipe, and must not block. */
    public static ChildJvm start(Command command, BiConsumer<PipeMessage, Pipe> receiver) throws IOException {
        ChildJvm child = new ChildJvm(command, launch(command));
        String thread = "ottla-child-" + child.process.pid();
        Threads.daemon(thread, () -> child.read(receiver)).start();
        Threads.daemon(thread + "-errors", child::copyErrors).start();
        Threads.daemon(thread + "-watch", child::watch).start();
        return child;
    }

    /** The node's end of the pipe. */
    public Pipe pipe() {
        return pipe;
    }

    /** An idle child has nothing to report, so its silence does not count. */
    public void setIdle(boolean isIdle) {
        idle = isIdle;
    }

    /** Whether the process has ended and all its messages were received. */
    public boolean hasExited() {
        return drained.isDone() && !process.isAlive();
    }

    /** Blocks until {@link #hasExited}. */
    void awaitExit() throws InterruptedException {
        process.waitFor();
        drained.join();
    }

    /** The exit code of a child that has exited. */
    public int exitCode() {
        return process.exitValue();
    }

    /** Whether the child was killed for its silence. */
    public boolean wasHung() {
        return hung;
    }

    /** Whether the child has sent {@link PipeMessage.StartFailed}, or its JVM has refused to start. */
    public boolean failedToStart() {
        return whyNotStarted().isPresent();
    }

    /** A JVM with a wrong option or a port in use exits with code 1 before the child's first message. */
    private Optional<String> whyNotStarted() {
        return Optional.ofNullable(startFailure)
                .or(() -> Optional.of(firstWords.strip())
                        .filter(words -> !words.isEmpty() && !spoke && !process.isAlive() && exitCode() == 1));
    }

    private void copyErrors() {
        try (BufferedReader lines = process.errorReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                boolean isEvent = ChildLog.take(command.name(), line);
                if (!isEvent && !spoke && firstWords.length() < MAX_FIRST_WORDS && !line.startsWith("\t")) {
                    String words = firstWords + " " + line;
                    firstWords = words.substring(0, Math.min(words.length(), MAX_FIRST_WORDS));
                }
            }
            errorsCopied.complete(true);
        } catch (IOException closedByAKill) {
            errorsCopied.complete(false);
        }
    }

    /** Why the child has exited, as the words that follow its name in a sentence. */
    public String exitReason() {
        Optional<String> failure = whyNotStarted();
        if (failure.isPresent()) {
            return "cannot start: " + failure.get();
        }
        return hung
                ? "was killed after " + command.silenceLimit().toSeconds() + " s without a response"
                : "exited with code " + exitCode();
    }

    /** The time since the start. */
    public long uptimeMs() {
        return Threads.nowMs() - startedMs;
    }

    /** Asks the child to exit, and kills it after its stop timeout. Does not block. */
    public CompletableFuture<?> stop() {
        pipe.send(new PipeMessage.Stop());
        pipe.finish();
        return killAfter(command.stopTimeout());
    }

    /** Kills the child unless it exits within the limit. Does not block. */
    public CompletableFuture<?> killAfter(Duration limit) {
        return process.onExit()
                .completeOnTimeout(process, limit.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(this::kill);
    }

    private void read(BiConsumer<PipeMessage, Pipe> receiver) {
        try {
            pipe.read(message -> {
                if (message.showsLife()) {
                    silentChecks.set(0);
                }
                spoke = true;
                if (message instanceof PipeMessage.StartFailed failed) {
                    startFailure = failed.reason();
                } else {
                    receiver.accept(message, pipe);
                }
            });
        } finally {
            errorsCopied
                    .completeOnTimeout(false, spoke ? 0 : 1, TimeUnit.SECONDS)
                    .join();
            drained.complete(null);
            var _ = stop();
        }
    }

    private void watch() {
        try {
            while (!process.waitFor(command.silenceLimit().toNanos() / CHECKS_PER_LIMIT, TimeUnit.NANOSECONDS)) {
                if (idle) {
                    silentChecks.set(0);
                } else if (silentChecks.incrementAndGet() > CHECKS_PER_LIMIT) {
                    hung = true;
                    kill();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void kill() {
        if (process.isAlive()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        process.destroyForcibly();
    }

    private static Process launch(Command command) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path")));
        InheritedOptions inherited =
                InheritedOptions.of(ManagementFactory.getRuntimeMXBean().getInputArguments());
        words.addAll(inherited.options());
        words.add(ChildLog.OPTION);
        words.addAll(command.options());
        words.add(command.mainClass());
        ProcessBuilder builder = new ProcessBuilder(words);
        // These hold the node's heap size, agents and debug ports.
        builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        builder.environment().putAll(inherited.environment());
        return builder.start();
    }
}

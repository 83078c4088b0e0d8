package io.ottla.benchmarks.rig;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A process that the runner has started. If it fails before it is stopped, the runner ends and names its log. */
public final class Child implements AutoCloseable {
    private static final Set<Child> RUNNING = ConcurrentHashMap.newKeySet();
    private static final long STOP_LIMIT_S = 60;

    private final Process process;

    private Child(Process process) {
        this.process = process;
    }

    /** Starts a process whose output is appended to a log. */
    public static Child start(Path log, Map<String, String> environment, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        return start(log, builder);
    }

    /** Starts a process that is driven by lines on its standard input and output. Only its errors go to the log. */
    public static Child converse(Path log, Map<String, String> environment, List<String> command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        return start(log, builder);
    }

    private static Child start(Path log, ProcessBuilder builder) throws IOException {
        builder.environment().put("OTTLA_BUILD", "off"); // A build must not count as start time.
        Child child = new Child(builder.start());
        RUNNING.add(child);
        child.process.onExit().thenAccept(ended -> {
            if (RUNNING.remove(child) && ended.exitValue() != 0) {
                Failures.exit(
                        new Refusal(builder.command().get(0) + " exited with " + ended.exitValue() + "; see " + log));
            }
        });
        return child;
    }

    /** Runs a command to its successful end. */
    public static void complete(Path log, String... command) throws IOException {
        complete(log, List.of(command), ProcessBuilder.Redirect.appendTo(log.toFile()));
    }

    /** Runs a command to its successful end. Only its errors go to the log. */
    public static void complete(Path log, List<String> command, ProcessBuilder.Redirect output) throws IOException {
        Child child = start(
                log,
                new ProcessBuilder(command)
                        .redirectOutput(output)
                        .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())));
        RUNNING.remove(child);
        if (child.process.onExit().join().exitValue() != 0) {
            throw new Refusal(command.getFirst() + " failed; see " + log);
        }
    }

    /** A program of the runner's JDK, such as {@code java}. */
    public static String jdk(String program) {
        return Path.of(System.getProperty("java.home"), "bin", program).toString();
    }

    /** The command for a class of this module that needs only the JDK. */
    public static List<String> program(Class<?> main, Object... arguments) {
        return Stream.concat(
                        Stream.of(
                                jdk("java"),
                                "-Xmx512m",
                                "-XX:+UseSerialGC",
                                "-cp",
                                Run.CLASSES.toString(),
                                main.getName()),
                        Stream.of(arguments).map(String::valueOf))
                .toList();
    }

    static void killAll() {
        List.copyOf(RUNNING).forEach(Child::close);
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public void writeLine(String line) throws IOException {
        process.outputWriter().write(line + "\n");
        process.outputWriter().flush();
    }

    public String readLine() throws IOException {
        String line = process.inputReader().readLine();
        if (line == null) {
            throw new IOException("process " + pid() + " ended early; see its log");
        }
        return line;
    }

    /** Sends a signal such as {@code STOP}. */
    public void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid())
                .inheritIO()
                .start()
                .waitFor();
    }

    /** Sends SIGTERM and waits for the exit. */
    public void stop() throws InterruptedException {
        RUNNING.remove(this);
        process.destroy();
        process.waitFor(STOP_LIMIT_S, TimeUnit.SECONDS);
        kill();
    }

    /** Sends SIGKILL to this process alone, and waits for the exit. */
    public void kill() {
        RUNNING.remove(this);
        process.destroyForcibly().onExit().join();
    }

    /** Kills the process and its children. */
    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        kill();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}

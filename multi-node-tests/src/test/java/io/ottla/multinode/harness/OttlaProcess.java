package io.ottla.multinode.harness;

import io.ottla.budget.starts.Starts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;

/**
 * A node: a process of the real jar, started by the real launcher. It may be killed, stopped and started again on the same
 * data and ports. Its output lies in files, so nothing here has threads of its own. Other threads may only ask for its health.
 */
public final class OttlaProcess implements AutoCloseable {
    private static final Duration READY_WITHIN = Duration.ofSeconds(90);
    private static final Duration END_WITHIN = Duration.ofSeconds(90);

    private static final String LOG_DIRS = "log.dirs";

    private NodeSettings settings;
    private final Path dir;
    private volatile NodeAddresses addresses;
    private Process process;
    private int starts;

    private OttlaProcess(NodeSettings settings) {
        this.settings = settings;
        this.dir = Folders.fresh(Build.nodes(), settings.name());
        this.addresses = settings.place().addresses().reserved();
        this.process = launch(List.of());
        Starts.OF_THIS_JVM.node(dir.toString(), this::isAlive);
    }

    /** Starts a node and waits for its ready line. */
    public static OttlaProcess start(NodeSettings settings) {
        OttlaProcess node = launch(settings);
        node.awaitReady();
        return node;
    }

    /** Starts a node that may have to wait for others before it is ready. */
    public static OttlaProcess launch(NodeSettings settings) {
        return new OttlaProcess(settings);
    }

    /** Kafka's {@code bootstrap.servers}. The same after a restart. */
    public String bootstrap() {
        return addresses.kafka();
    }

    /** Where it listens. The same after a restart. */
    public NodeAddresses addresses() {
        return addresses;
    }

    /** Its data folder. */
    public Path data() {
        return settings.data().orElse(dir.resolve("data"));
    }

    /** Its log directories. In the setting {@code log.dirs} of a test, a relative one lies in the data folder. */
    public List<Path> logDirs() {
        return Stream.of(settings.settings().getOrDefault(LOG_DIRS, "data").split(","))
                .map(data()::resolve)
                .toList();
    }

    /** The folder of its replica of a partition, if it has one. */
    public Optional<Path> folderOf(TopicPartition partition) {
        return logDirs().stream()
                .map(logDir -> logDir.resolve(partition.toString()))
                .filter(Files::isDirectory)
                .findFirst();
    }

    /** The process's number, which is the JVM's: the launcher became it. */
    public long pid() {
        return process.pid();
    }

    /** Whether the process is there. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** What it said to its user since its last start. */
    public String said() {
        return Folders.read(output());
    }

    /** The process's log since its last start. */
    public String log() {
        return Folders.read(errors());
    }

    /** Resident memory in bytes: heap, direct buffers, everything. */
    public long residentBytes() {
        return 1024 * status("VmRSS:");
    }

    private long status(String figure) {
        return Folders.read(Path.of("/proc/" + pid() + "/status"))
                .lines()
                .filter(line -> line.startsWith(figure))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no " + figure + " for process " + pid()));
    }

    /** How many files, sockets and pipes it has open. */
    public long openFiles() {
        try (Stream<Path> files = Files.list(Path.of("/proc/" + pid() + "/fd"))) {
            return files.count();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot count the open files of process " + pid(), e);
        }
    }

    /** Ends it as a crash does, and waits until it is gone. */
    public void kill9() {
        process.destroyForcibly();
        awaitEnd();
    }

    /** Asks it to end, as Ctrl-C and service managers do, waits, and returns its exit code. */
    public int terminate() {
        sigterm();
        return awaitExit();
    }

    /** Asks it to end, and does not wait. */
    public void sigterm() {
        process.destroy();
    }

    /** Waits until it has ended, and returns its exit code. */
    public int awaitExit() {
        awaitEnd();
        return process.exitValue();
    }

    /** Halts it where it stands; its sockets stay open and nobody answers. */
    public void sigstop() {
        signal("STOP");
    }

    /** Lets it go on. */
    public void sigcont() {
        signal("CONT");
    }

    /** Starts it again after its end, on the same data and ports, and waits for its ready line. */
    public void restart() {
        relaunch();
        awaitReady();
    }

    /** Starts it again after its end, on the same data and ports. */
    public void relaunch() {
        relaunchWith(List.of());
    }

    /** Starts it again after its end, with further options for this one start. */
    public void relaunchWith(List<String> options) {
        requireEnded();
        process = launch(options);
    }

    /** Chooses the settings of its next starts. */
    public void reconfigure(NodeSettings other) {
        settings = other;
    }

    /** Lets it go on if it was halted, and starts it again if it has ended. */
    public void revive() {
        if (isAlive()) {
            sigcont();
        } else {
            relaunch();
        }
    }

    /** Chooses where it runs, after its end. */
    public void moveTo(Place other) {
        moveTo(other.addresses());
        settings = settings.at(other);
    }

    /** Chooses where it listens, after its end. */
    public void moveTo(NodeAddresses other) {
        requireEnded();
        addresses = other;
    }

    /** The settings of its next start. */
    public NodeSettings settings() {
        return settings;
    }

    /** Stops it cleanly and starts it with other settings. */
    public void restartWith(NodeSettings other) {
        terminate();
        settings = other;
        restart();
    }

    /** Chooses the build for its next starts. */
    public void switchTo(Version version) {
        settings = settings.running(version);
    }

    /** The status code of a health endpoint: {@code live}, {@code ready} or {@code stoppable}. 0 if the port does not answer. */
    public int health(String endpoint) {
        return Health.ask(addresses.http(), endpoint).status();
    }

    /** The whole answer of {@code /health/ready}. */
    public Health readiness() {
        return Health.ask(addresses.http(), "ready");
    }

    /** Waits until a health endpoint answers with this status code. */
    public void awaitHealth(String endpoint, int status) {
        Awaitility.await("/health/" + endpoint + " of node " + settings.name())
                .atMost(READY_WITHIN)
                .until(() -> health(endpoint), found -> found == status);
    }

    /** Deletes its data after its end, as a new disk does. */
    public void wipe() {
        requireEnded();
        Folders.delete(data());
    }

    private void requireEnded() {
        if (process.isAlive()) {
            throw new IllegalStateException("node " + settings.name() + " still runs as process " + pid());
        }
    }

    /** Writes a thread dump beside the logs, and returns the folder of both. */
    public Path keepEvidence() {
        if (process.isAlive()) {
            Jcmd.dumpThreads(pid(), dir.resolve("threads-" + starts + ".txt"));
        }
        return dir;
    }

    /** Ends the process, if it is there, and leaves its folder. */
    @Override
    public void close() {
        if (process.isAlive()) {
            sigcont();
            process.destroyForcibly();
            awaitEnd();
        }
    }

    /** Ends the process and deletes its folder: for a test that passed. */
    public void closeAndForget() {
        close();
        Folders.delete(dir);
    }

    private Process launch(List<String> options) {
        ClassArchive.makeOnce(settings.version());
        starts++;
        List<String> command = new ArrayList<>(settings.place().inside());
        command.add(settings.version().launcher().toString());
        command.addAll(settings.command());
        command.addAll(options);
        command.addAll(List.of("--data", data().toString()));
        command.addAll(List.of("--kafka", addresses.kafka(), "--http", addresses.http()));
        Map<String, String> all = new HashMap<>(settings.settings());
        if (settings.version() == Version.TODAY) {
            // Many tests run open nodes in network namespaces, or nodes with logins and without certificates.
            all.putIfAbsent("ottla.insecure.accepted", "true");
        }
        all.replace(LOG_DIRS, logDirs().stream().map(Path::toString).collect(Collectors.joining(",")));
        all.forEach((name, value) -> command.addAll(List.of("--set", name + "=" + value)));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectOutput(output().toFile()).redirectError(errors().toFile());
        builder.environment().putAll(settings.version().environment());
        // These nodes live for seconds and share their cores.
        builder.environment().putIfAbsent("OTTLA_JIT_OPTS", "-XX:TieredStopAtLevel=1");
        builder.environment().putAll(settings.environment());
        try {
            return Children.register(builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + command, e);
        }
    }

    /** Waits until it says that it is ready; fails when it ends instead. */
    public void awaitReady() {
        Awaitility.await("ready line of node " + settings.name())
                .atMost(READY_WITHIN)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> !process.isAlive()
                        || NodeAddresses.find(Folders.read(output())).isPresent());
        Optional<NodeAddresses> found = NodeAddresses.find(Folders.read(output()));
        addresses = found.orElseThrow(() -> new IllegalStateException(
                "node " + settings.name() + " ended with " + process.exitValue() + " before it was ready:\n" + log()));
    }

    private void awaitEnd() {
        Awaitility.await("end of node " + settings.name())
                .atMost(END_WITHIN)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> !process.isAlive());
    }

    private void signal(String name) {
        ClientProcess.command("kill", "-" + name, String.valueOf(pid())).output();
    }

    private Path output() {
        return dir.resolve("stdout-" + starts + ".log");
    }

    private Path errors() {
        return dir.resolve("stderr-" + starts + ".log");
    }
}

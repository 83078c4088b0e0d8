package io.ottla.multinode.harness;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Programs of others that a test starts and that run until they are ended; as a field with {@code @RegisterExtension}. After
 * each test they are killed. When it failed, their folders with logs and thread dumps stay in {@code target/nodes} and the
 * report names them.
 */
public final class Peers implements AfterTestExecutionCallback, AfterEachCallback {
    private final List<PeerProcess> running = new ArrayList<>();
    private final List<Path> folders = new ArrayList<>();
    private boolean failed;

    /** A folder for a program, its files and its logs. */
    public Path folder(String name) {
        Path dir = Folders.fresh(Build.nodes(), name);
        folders.add(dir);
        return dir;
    }

    /** Starts a program of ours ({@code peers/*.java}), compiled against and run with a peer's jars. */
    public PeerProcess startSource(Path dir, String peer, String source, String... arguments) {
        return startSource(dir, peer, List.of(), source, arguments);
    }

    /** The same with options for its JVM. */
    public PeerProcess startSource(Path dir, String peer, List<String> options, String source, String... arguments) {
        List<String> words = new ArrayList<>(Clients.javaWords(peer));
        words.addAll(options);
        return launch(dir, words, Build.peerSources().resolve(source).toString(), arguments);
    }

    /** Starts a program like {@link #startSource}, with Ottla's jar in place of the kafka-streams jar. */
    public PeerProcess startOnOttlaStreams(Path dir, String source, String... arguments) {
        return startOnOttlaStreams(dir, List.of(), source, arguments);
    }

    /** The same with options for its JVM. */
    public PeerProcess startOnOttlaStreams(Path dir, List<String> options, String source, String... arguments) {
        List<String> words = onOttlaStreams();
        words.addAll(options);
        return launch(dir, words, Build.peerSources().resolve(source).toString(), arguments);
    }

    /** Starts a main class that was compiled for this class path. */
    public PeerProcess startOnClassPath(Path dir, String classPath, String mainClass, String... arguments) {
        List<String> words = new ArrayList<>(Clients.javaWords("kafka-streams"));
        words.set(words.indexOf("-cp") + 1, classPath);
        return launch(dir, words, mainClass, arguments);
    }

    /** Starts a class of the tests with Ottla's Streams or with Kafka's, and with a heap for many applications. */
    public PeerProcess startWithStreams(Path dir, boolean ottla, Class<?> main, String... arguments) {
        List<String> words = new ArrayList<>(ottla ? onOttlaStreams() : Clients.javaWords("kafka-streams"));
        int classPath = words.indexOf("-cp") + 1;
        words.set(classPath, words.get(classPath) + File.pathSeparator + Build.testClasses());
        words.addAll(List.of("-Xms256m", "-Xmx1536m"));
        return launch(dir, words, main.getName(), arguments);
    }

    private static List<String> onOttlaStreams() {
        List<String> words = new ArrayList<>(Clients.javaWords("kafka-streams"));
        List<String> jars = new ArrayList<>();
        jars.add(Objects.requireNonNull(System.getProperty("ottla.streams.jar"), "set ottla.streams.jar"));
        for (File file :
                Objects.requireNonNull(Build.peerJars("kafka-streams").toFile().listFiles())) {
            if (file.getName().endsWith(".jar") && !file.getName().startsWith("kafka-streams")) {
                jars.add(file.getPath());
            }
        }
        words.set(words.indexOf("-cp") + 1, String.join(File.pathSeparator, jars));
        return words;
    }

    /** Starts a main class of a peer. */
    public PeerProcess start(Path dir, String peer, String mainClass, String... arguments) {
        return launch(dir, Clients.javaWords(peer), mainClass, arguments);
    }

    private PeerProcess launch(Path dir, List<String> javaWords, String mainClass, String... arguments) {
        List<String> words = new ArrayList<>(javaWords);
        words.add(mainClass);
        return launch(dir, words, arguments);
    }

    /** Starts an {@code ottla} command that runs until it is ended. */
    public PeerProcess startOttla(Path dir, String... arguments) {
        return launch(dir, List.of(Build.launcher().toString()), arguments);
    }

    /** The same with the launcher of a release. */
    public PeerProcess startOttla(Version version, Path dir, String... arguments) {
        List<String> program = new ArrayList<>(List.of("env"));
        version.environment().forEach((name, value) -> program.add(name + "=" + value));
        program.add(version.launcher().toString());
        return launch(dir, program, arguments);
    }

    private PeerProcess launch(Path dir, List<String> program, String... arguments) {
        List<String> words = new ArrayList<>(program);
        words.addAll(List.of(arguments));
        PeerProcess process = new PeerProcess(dir.getFileName().toString(), dir, words);
        running.add(process);
        return process;
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        failed = context.getExecutionException()
                .filter(thrown -> !(thrown instanceof TestAbortedException))
                .isPresent();
        if (failed) {
            running.forEach(PeerProcess::keepEvidence);
            context.publishReportEntry("peers", folders.toString());
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        end(failed);
    }

    /** Kills the programs. For an owner that is no test class. */
    public void end(boolean keepFolders) {
        running.stream().filter(PeerProcess::isAlive).forEach(PeerProcess::kill9);
        if (!keepFolders) {
            folders.stream().filter(Files::exists).forEach(Folders::delete);
        }
        running.clear();
        folders.clear();
    }
}

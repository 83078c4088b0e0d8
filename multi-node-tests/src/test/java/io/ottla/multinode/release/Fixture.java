package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A folder that a release has written, and that is checked in as an archive under {@code fixtures/}. Its node's data is in
 * {@code node}. {@link FixtureWriter} packs it, and tests unpack it.
 */
public record Fixture(Version release, Path folder) {
    /** The time at which a release begins to write. It is long past, so a test that the age of its data breaks fails at once. */
    static final Instant WRITTEN_AT = Instant.parse("2020-01-01T00:00:00Z");

    /** The archive of a node with data of every kind, after {@code kill -9}. */
    static final String KILLED = "killed";

    /** The archive of the same node after a further start and a clean shutdown. */
    static final String STOPPED = "stopped";

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The long form also opens a folder that was closed cleanly. */
    static List<String> endings() {
        return Form.of(List.of(KILLED), List.of(KILLED, STOPPED));
    }

    /** Unpacks one of a release's archives into an empty folder. */
    public static Fixture unpack(Version release, String archive, Path folder) {
        Path file = existing(release, archive + ".tar.gz");
        ClientProcess.command("tar", "-xzf", file.toString(), "-C", folder.toString())
                .output();
        return new Fixture(release, folder);
    }

    /** A checked-in file of a release. */
    static Path file(Version release, String name) {
        return Build.source("multi-node-tests/fixtures")
                .resolve(release.label())
                .resolve(name);
    }

    /** Like {@link #file}, but fails if it is missing. */
    static Path existing(Version release, String name) {
        Path file = file(release, name);
        assertThat(file)
                .as("a fixture; 'multi-node-tests/fixtures/renew.sh %s' writes it", release.label())
                .isRegularFile();
        return file;
    }

    /** What the release printed for its script. */
    static String printed(Version release) {
        return Folders.read(existing(release, "script.txt"));
    }

    /** Keeps what the release printed for its script. */
    void keepPrinted(String text) {
        Folders.write(file(release, "script.txt"), text);
    }

    /** These settings on the fixture's data folder, where nothing expires by its age. */
    public NodeSettings node(NodeSettings settings) {
        return settings.withData(folder.resolve("node"))
                .with("log.retention.ms", "-1")
                .with(
                        "log.cleaner.delete.retention.ms",
                        String.valueOf(Duration.ofDays(36_500).toMillis()))
                .with("offsets.retention.minutes", String.valueOf(Integer.MAX_VALUE));
    }

    /** Starts the release with these settings. A worker of Connect has the real clock, which is years ahead of its node's. */
    OttlaProcess startRelease(NodeSettings settings) {
        return OttlaProcess.start(
                settings.running(release).with("log.message.timestamp.after.max.ms", String.valueOf(Long.MAX_VALUE)));
    }

    /** Stores what a test needs to know of the data, as JSON. */
    void remember(String name, Object value) {
        Folders.write(folder.resolve(name + ".json"), JSON.valueToTree(value).toString());
    }

    <T> T recall(String name, Class<T> type) {
        try {
            return JSON.readValue(folder.resolve(name + ".json").toFile(), type);
        } catch (IOException e) {
            throw new UncheckedIOException("the fixture of " + release.label() + " has no readable " + name, e);
        }
    }

    /** Kills the node and packs {@link #KILLED}. Then it restarts and stops the node, and packs {@link #STOPPED}. */
    void packBothEndings(OttlaProcess node) {
        List<ProcessHandle> workers =
                ProcessHandle.of(node.pid()).orElseThrow().descendants().toList();
        node.kill9();
        workers.forEach(ProcessHandle::destroyForcibly);
        pack(KILLED);
        node.restart();
        assertThat(node.terminate()).isZero();
        pack(STOPPED);
        node.closeAndForget();
    }

    /** Packs the folder without what is no stored data: the nodes' logs, plugins and reserves of space, and RocksDB's log. It needs GNU tar. */
    void pack(String archive) {
        Path tar = file(release, archive + ".tar");
        Folders.make(tar.getParent());
        ClientProcess.command(
                        "tar",
                        "--create",
                        "--file=" + tar,
                        "--directory=" + folder,
                        "--format=gnu",
                        "--sparse",
                        "--hole-detection=raw",
                        "--sort=name",
                        "--owner=0",
                        "--group=0",
                        "--numeric-owner",
                        "--mtime=@" + WRITTEN_AT.getEpochSecond(),
                        "--exclude=logs",
                        "--exclude=plugins",
                        "--exclude=.reserve",
                        "--exclude=LOG",
                        "--exclude=LOG.old.*",
                        ".")
                .output();
        assertNamesNoCheckout(tar);
        ClientProcess.command("gzip", "-9", "--no-name", "--force", tar.toString())
                .output();
    }

    private static void assertNamesNoCheckout(Path tar) {
        try {
            String bytes = Files.readString(tar, StandardCharsets.ISO_8859_1);
            assertThat(List.of(Build.source("").toString(), System.getProperty("user.home") + "/"))
                    .as("paths of this machine in %s", tar)
                    .noneMatch(bytes::contains);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.Feature;
import io.ottla.server.Node;
import io.ottla.server.options.NodeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands against one node in this JVM. */
@Tag("nodes")
@Tag("part:cli")
class CommandsOnNodeTest {
    @TempDir
    static Path folder;

    private static Node node;

    @BeforeAll
    static void start() {
        node = Node.start(NodeOptions.dev(folder.resolve("node")).onFreePorts());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void refusesAnOversizedLineByNumberUnlessCompressionMakesItFit() throws IOException {
        String file = file("long", "one\n" + "b".repeat(1_200_000) + "\nthree\n");

        assertThat(run(1, "produce", "long", "--file", file).err())
                .contains("line 2", "1200000", "1048588", "1 record sent");
        assertThat(run(0, "produce", "long", "--file", file, "--compression", "gzip")
                        .err())
                .contains("3 records");
    }

    @Test
    void keepsBatchesBelowASmallLimit() throws IOException {
        run(0, "topic", "create", "small", "--config", "max.message.bytes=1000");
        String file = file("small", ("x".repeat(200) + "\n").repeat(20) + "y".repeat(931) + "\nz\n");

        assertThat(run(1, "produce", "small", "--file", file).err()).contains("line 21", "20 records sent");
    }

    @Test
    void readsKeysFromAWindowsFileAndNamesTheLineWithoutSeparator() throws IOException {
        String file = file("keys", "\uFEFFalice\ttea\r\nbob\tcoffee\r\ncarol\r\n");

        assertThat(run(1, "produce", "keys", "--file", file, "--key-separator", "\\t")
                        .err())
                .contains("line 3", "2 records sent");
        assertThat(run(0, "tail", "keys", "--format", "%k=%s;").out()).isEqualTo("alice=tea;bob=coffee;");
    }

    @Test
    void skipsBlankLinesBetweenKeyedRecordsAndWarnsOfCarriageReturns() throws IOException {
        assertThat(run(0, "produce", "blank", "--file", file("blank", "a:1\n  \nb:2\n\n\n"), "--key-separator", ":")
                        .err())
                .contains("2 records");
        assertThat(run(0, "produce", "blank", "--file", file("mac", "a:1\rb:2\r"))
                        .err())
                .contains("carriage return");
    }

    @Test
    void suggestsAnUndoCommandForTheSameCluster() throws IOException {
        run(0, "topic", "create", "reset");
        String config = file("my client", "\uFEFFclient.id=me");
        String undo = folder.resolve("it's").toString();

        CapturedCli reset = run(
                0,
                "group",
                "reset",
                "g",
                "--topic",
                "reset",
                "--to-latest",
                "--execute",
                "--undo-file",
                undo,
                "--client-config",
                config);

        assertThat(reset.err())
                .contains("group undo '" + folder + "/it'\\''s' --execute --bootstrap " + node.kafka()
                        + " --client-config '" + config + "'");
    }

    @Test
    void showsThatANewClusterHasTheNewestLevel() {
        assertThat(run(0, "cluster", "level").out()).startsWith("ottla.version " + Feature.OTTLA_VERSION.max());
        assertThat(run(0, "cluster", "level", "--raise").err()).contains("Nothing was changed");
    }

    @Test
    void checksWhetherABrokerIsEmptyWithoutDrainingIt() {
        run(0, "topic", "create", "kept");

        assertThat(run(1, "cluster", "decommission", "1", "--check").err()).contains("broker 1 has", "replica");
        assertThat(run(0, "cluster", "describe").out()).doesNotContain("draining");
        assertThat(run(0, "cluster", "decommission", "7", "--check").out()).contains("no replica and no vote");
        run(2, "cluster", "decommission", "1", "--check", "--undo");
    }

    @Test
    void balanceSaysWhatItCannotDoAndWhatItChanged() {
        run(0, "topic", "create", "balanced");
        assertThat(run(0, "cluster", "balance", "--execute").out()).contains("The mode is auto.");
        assertThat(run(0, "cluster", "balance", "--json").out()).contains("\"plannedMoves\" : 0");

        assertThat(run(1, "cluster", "balance", "--drain-dir", "1:/nowhere").err())
                .contains("one of the log directories of broker 1");
        assertThat(run(1, "cluster", "balance", "--unpin", "absent").err()).contains("no topic or partition 'absent'");
        assertThat(run(2, "cluster", "balance", "--mode", "fast").err()).contains("auto, plan or off");
        run(2, "cluster", "balance", "--execute", "--cancel");

        assertThat(run(0, "cluster", "balance", "--cancel").err()).contains("the mode is plan now");
        run(0, "cluster", "balance", "--mode", "off");
        assertThat(run(1, "cluster", "balance", "--execute").err()).contains("the balancer is off");
    }

    private static String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static CapturedCli run(int exitCode, String... words) {
        CapturedCli cli = new CapturedCli();
        int actual = cli.execute(Stream.concat(
                        Stream.of(words), Stream.of("--bootstrap", node.kafka().toString()))
                .toArray(String[]::new));
        assertThat(actual).as(cli.err()).isEqualTo(exitCode);
        return cli;
    }
}

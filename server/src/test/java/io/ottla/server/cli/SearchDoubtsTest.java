package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.Node;
import io.ottla.server.options.NodeOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search says which records it could not judge. */
@Tag("nodes")
@Tag("part:cli")
class SearchDoubtsTest {
    private static final String DOUBTFUL_SEARCH = " --where at>2026-01-01~or~prcie=1";
    private static final List<String> DOUBTS = List.of(
            "ottla: No record that was read has value.prcie; one has at there.",
            "ottla: 1 record could not be decoded, and may match after all; one is at partition 0, offset 1, and --undecodable lists them",
            "ottla: in 1 record a field cannot be compared with the condition's value; beside a time, a number must be epoch milliseconds");

    @TempDir
    static Path folder;

    private static OnNode cluster;

    @BeforeAll
    static void start() {
        cluster = new OnNode(Node.start(NodeOptions.dev(folder.resolve("node")).onFreePorts()), folder);
    }

    @AfterAll
    static void stop() {
        cluster.node().close();
    }

    @Test
    void aSearchSaysWhatItMayHaveMissed() throws IOException {
        produceDoubts("doubted");

        assertThat(cluster.run(0, "tail doubted" + DOUBTFUL_SEARCH).err().lines())
                .containsExactlyInAnyOrderElementsOf(DOUBTS);
    }

    @Test
    void aFollowerSaysOnceWhatItMayHaveMissed() throws Exception {
        String match = "{\"at\":\"2026-06-01\"}\n";
        cluster.run(0, "topic create followed");
        cluster.run(0, "produce followed --file " + cluster.file(match));
        CapturedCli tail = new CapturedCli();
        String command = "tail followed -f --from beginning -n 3" + DOUBTFUL_SEARCH + " -b "
                + cluster.node().kafka() + " --url " + cluster.node().httpUrl();
        var ended = CompletableFuture.supplyAsync(() -> tail.execute(Stream.of(command.split(" "))
                .map(word -> word.replace('~', ' '))
                .toArray(String[]::new)));

        for (int round = 1; round <= 2; round++) {
            String printed = match.repeat(round);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> tail.out().equals(printed));
            produceDoubts("followed");
            cluster.run(0, "produce followed --file " + cluster.file(match));
        }

        assertThat(ended.get(1, TimeUnit.MINUTES)).isZero();
        // The hint depends on the record with which a poll ended.
        UnaryOperator<String> withoutHint = line -> line.replace("; one has at there", "");
        // Here one record comes before the doubtful ones.
        List<String> shifted = DOUBTS.stream()
                .map(line -> line.replace("offset 1", "offset 2"))
                .toList();
        assertThat(tail.err().lines().map(withoutHint))
                .containsExactlyInAnyOrderElementsOf(
                        shifted.stream().map(withoutHint).toList());
    }

    @Test
    void theConsoleCountsGuessedAndUnreadableMatches() throws Exception {
        produceDoubts("counted");
        cluster.run(0, "produce counted --value-as long --file " + cluster.file("1000\n2000"));

        JsonNode found = cluster.http("GET", "/console/api/topics/counted/records?from=beginning&download=csv", "");

        assertThat(Stream.of("matches", "guessed", "unreadable")
                        .map(count -> found.path(count).asInt()))
                .containsExactly(4, 2, 1);
    }

    /** One record has a time in epoch seconds, and one has an unknown schema. */
    private static void produceDoubts(String topic) throws IOException {
        cluster.run(0, "produce " + topic + " --json --file " + cluster.file("""
                {"value":"{\\"at\\":1798562578}"}
                {"value":{"base64":"AAAPQj8C"}}"""));
    }
}

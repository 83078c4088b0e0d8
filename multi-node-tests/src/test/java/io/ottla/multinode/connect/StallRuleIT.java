package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Plugins whose calls mislead the stall rule. Each connector has a limit of its own, and the node's is an hour. */
@Tag("system")
@Tag("part:connect")
class StallRuleIT {
    private static final String LIMIT = "ottla.stall.ms=6000";

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.with(settings -> settings.with("ottla.connect.stall.ms", "3600000")
            .with("ottla.connect.offset.flush.interval.ms", "500")
            .with("ottla.connect.value.converter", "org.apache.kafka.connect.storage.StringConverter"));

    @TempDir
    static Path dir;

    private final ConnectClient api =
            new ConnectClient(NODE.process().addresses().http());

    @BeforeAll
    static void installPlugin() throws IOException {
        Plugins.installScripted(Plugins.of(NODE.process()), dir.resolve("classes"));
    }

    @Test
    void aSourceThatLooksIdleBetweenItsErrorsIsStalled() throws IOException {
        ScriptedConnector source = new ScriptedConnector(NODE.bootstrap(), dir, "down", false).withTopic();
        api.create("down", source.config(LIMIT));
        api.awaitHealthy("down");

        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            source.set("fault-poll-retriable");
            assertThat(api.task("down").at("/stalled/reason").asText()).contains("scripted failure in poll");
        });

        api.awaitHealthy("down");
    }

    @Test
    void aSinkThatCommitsSeldomStallsInAnOutageButNotBehindATransaction() throws IOException {
        ScriptedConnector sink = new ScriptedConnector(NODE.bootstrap(), dir, "files", true).withTopic();
        api.create("files", sink.config(LIMIT, "seldom=true"));
        api.awaitHealthy("files");
        sink.feed(1);
        await().until(sink::hasAcceptedAll);
        await().during(Duration.ofSeconds(10)).until(() -> !api.task("files").has("stalled"));

        sink.set("always-flush-runtime");
        api.awaitStall("files", "scripted failure in flush");
        sink.clear("always-flush-runtime");
        api.awaitHealthy("files");

        try (var open = JavaClients.producer(
                NODE.bootstrap(), Map.of("transactional.id", "open", "transaction.timeout.ms", 600_000))) {
            open.initTransactions();
            open.beginTransaction();
            JavaClients.get(open.send(new ProducerRecord<>("files", 0, null, "withheld")));
            await().during(Duration.ofSeconds(10))
                    .until(() -> api.task("files"), task -> task.path("lag").asLong() > 0 && !task.has("stalled"));
            open.abortTransaction();
        }
        api.awaitHealthy("files");
    }
}

package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.NodeExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A worker process has its node's log and config providers. */
@Tag("system")
@Tag("part:connect")
class WorkerOfNodeIT {
    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.with(settings -> settings.with("ottla.log.format", "json")
            .with("config.providers", "file")
            .with("config.providers.file.class", "org.apache.kafka.common.config.provider.FileConfigProvider"));

    private final ConnectClient api =
            new ConnectClient(NODE.process().addresses().http());

    @TempDir
    Path dir;

    @BeforeAll
    static void install(@TempDir Path classes) throws IOException {
        Plugins.installScripted(Plugins.of(NODE.process()), classes);
    }

    @Test
    void aFailedTaskIsInTheNodesFileAndInItsFormat() throws IOException {
        ScriptedConnector source = new ScriptedConnector(NODE.bootstrap(), dir, "failing", false).withTopic();
        source.set("fault-poll-runtime");
        api.create(source.name(), source.config());

        Path file = NODE.process().data().resolve("logs/ottla.log");
        await().atMost(ClusterOfProcesses.WITHIN).until(() -> Folders.read(file).contains("scripted failure in poll"));

        List<JsonNode> events = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            events.add(new ObjectMapper().readTree(line));
        }
        assertThat(events).anySatisfy(event -> {
            assertThat(event.path("level").asText()).isEqualTo("WARN");
            assertThat(event.path("throwable").toString())
                    .contains("java.lang.IllegalStateException: scripted failure in poll", "Scripted.java");
        });
        assertThat(NODE.process().log().lines().filter(line -> line.contains("scripted failure")))
                .allMatch(line -> line.startsWith("{"));
    }

    @Test
    void aConnectorUsesTheNodesProviderAndIsToldOfAnUnknownOne() throws IOException {
        ScriptedConnector source = new ScriptedConnector(NODE.bootstrap(), dir, "secret", false).withTopic();
        Path secrets = Files.writeString(dir.resolve("secrets"), "key=hidden");

        api.create(source.name(), source.config("secret=${file:" + secrets + ":key}", "path=${date:now:yyyy}"));

        await().atMost(ClusterOfProcesses.WITHIN)
                .until(() -> source.lines("started").contains("0 hidden"));
        assertThat(api.put("/connectors/secret/config", source.config("database.password=${env:PASSWORD}"))
                        .body()
                        .toString())
                .contains("database.password", "no config provider is named env");
    }
}

package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Ottla;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What only a process shows of the commands: standard input, exit codes, and the codecs of the jar. */
@Tag("system")
@Tag("part:cli")
class CommandsIT {
    private static final int FAILED = 1;
    private static final int USAGE = 2;

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.shared();

    @Test
    void followsATopicAsItGrows() {
        JavaClients.createTopic(NODE.bootstrap(), "followed", 2, Map.of());
        JavaClients.produce(NODE.bootstrap(), "followed", 0, 1);
        ClientProcess follower = ottla("tail", "-f", "followed", "--from", "beginning", "--max", "3");
        CompletableFuture<String> followed = CompletableFuture.supplyAsync(follower::output);
        ottla("produce", "followed", "--partition", "1", "--compression", "zstd")
                .input("later\nlast\n")
                .output();
        assertThat(followed.join().lines()).containsExactlyInAnyOrder("value-0", "later", "last");
    }

    @Test
    void dumpsALogFileWithoutABroker() {
        JavaClients.createTopic(NODE.bootstrap(), "dumped", 1, Map.of());
        JavaClients.produce(NODE.bootstrap(), "dumped", 0, 3);
        Path replica = NODE.process().folderOf(new TopicPartition("dumped", 0)).orElseThrow();
        Path log = Folders.find(replica, "dumped-0", ".log").get(0);
        assertThat(Ottla.run("log", "dump", log.toString()).output()).contains("0", "2");
    }

    @Test
    void failsWithAUsefulLineWhereThereIsNoBroker() {
        ClientProcess.Result result = Ottla.at("127.0.0.1:1", "topic", "list").run();
        assertThat(result.exitCode()).isEqualTo(FAILED);
        assertThat(result.err().lines()).hasSize(1).first().asString().contains("127.0.0.1:1", "ottla dev");
    }

    @Test
    void tellsUsageFromFailure() {
        assertThat(Ottla.run("topic", "explode").run().exitCode()).isEqualTo(USAGE);
        assertThat(Ottla.run("tail").run().exitCode()).isEqualTo(USAGE);
        assertThat(Ottla.run("dev", "--kafka", "nonsense").run().exitCode()).isEqualTo(USAGE);
        assertThat(Ottla.run("--help").output()).contains("dev", "produce", "tail");
    }

    private static ClientProcess ottla(String... words) {
        return Ottla.at(NODE.bootstrap(), words);
    }
}

package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Requirement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands and the program of docs/queues.md, and expects the output that the page shows. */
@Tag("system")
@Tag("part:queues")
class QueuesPageIT {
    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.shared();

    @Test
    void doesWhatItSays(@TempDir Path folder) throws IOException {
        Requirement.program("curl");
        Requirement.program("jq");
        String kafka = NODE.process().addresses().kafka().toString();
        String http = NODE.process().addresses().http().toString();
        String page = Files.readString(Build.source("docs/queues.md"))
                .replace("127.0.0.1:9092", kafka)
                .replace("127.0.0.1:8080", http);
        Files.writeString(folder.resolve("Worker.java"), blocks(page, "java").get(0));
        String script = "cd \"$FOLDER\"\nottla() { \"$LAUNCHER\" \"$@\" --bootstrap " + kafka + "; }\n"
                + String.join("\n", blocks(page, "sh"));

        String output = ClientProcess.command("bash", "-euo", "pipefail", "-c", script)
                .environment("FOLDER", folder.toString())
                .environment("LAUNCHER", Build.launcher().toString())
                .environment("OTTLA_BUILD", "off")
                .environment(
                        "OTTLA_JAR", Build.source("server/target/ottla.jar").toString())
                .within(Duration.ofMinutes(3))
                .output();

        assertThat(blocks(page, "text"))
                .hasSize(4)
                .allSatisfy(shown -> assertThat(output).contains(shown));
        assertThat(output)
                .contains(
                        "\"data\":\"resize\"},\"delivery_count\":1,\"receipt\":",
                        "{\"error_code\":200}",
                        "dlq.jobs, 2 records");
    }

    static List<String> blocks(String page, String language) {
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}

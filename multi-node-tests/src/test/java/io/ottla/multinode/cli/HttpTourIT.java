package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Requirement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the HTTP commands of docs/getting-started.md verbatim. */
@Tag("system")
@Tag("part:http")
class HttpTourIT {
    private static final Path PAGE =
            Path.of(System.getProperty("ottla.home", "..")).resolve("docs/getting-started.md");
    private static final Pattern BLOCK = Pattern.compile("```\n(.*?)```", Pattern.DOTALL);

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.shared();

    @Test
    void doesWhatItSays() throws IOException {
        Requirement.program("curl");
        String output = ClientProcess.command("bash", "-euo", "pipefail", "-c", script())
                .output();

        assertThat(output.lines().filter(line -> line.startsWith("{\"error_code\":200")))
                .as(output)
                .hasSize(2);
        assertThat(output)
                .contains("\"value\":{\"type\":\"JSON\",\"data\":{\"tea\":1}}")
                .containsPattern("id: \\S+\ndata: .*\"offset\":1,")
                .contains("\"kind\":\"KafkaGroupMember\"")
                .contains("\"kind\":\"KafkaRecordList\"");
    }

    /** Everything in the section's blocks, one after the other, at the address of the test's node. */
    private static String script() throws IOException {
        String page = Files.readString(PAGE);
        int from = page.indexOf("## By HTTP\n");
        int to = page.indexOf("\n## ", from + 1);
        assertThat(from).as("the page has a section on HTTP").isNotNegative();
        List<String> blocks = BLOCK.matcher(page.substring(from, to))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(blocks).isNotEmpty();
        return blocks.stream()
                .collect(Collectors.joining("\n"))
                .replaceAll(
                        Pattern.quote("127.0.0.1:8080"),
                        Matcher.quoteReplacement(
                                NODE.process().addresses().http().toString()));
    }
}

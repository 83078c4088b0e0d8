package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.server.cli.output.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The manual's commands exist. It needs no script of Kafka's, because Ottla does not ship them. */
class ManualCommandsTest {
    private static final Path DOCS = Path.of("../docs");

    /** Only this page may name them: it says which of them work. */
    private static final String COMPATIBILITY = "compatibility.md";

    private static final Pattern SCRIPT = Pattern.compile(
            "\\bkafka-[a-z-]+\\.(sh|bat)\\b|\\bkafka-(topics|configs|acls|reassign-partitions|leader-election|transactions|log-dirs|features|consumer-groups|console-(producer|consumer)|delete-records|get-offsets|metadata-quorum|delegation-tokens|streams-application-reset)\\b");

    @Test
    void noPageNamesAScriptOfKafkas() throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(DOCS)) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md") && !file.endsWith(COMPATIBILITY))
                    .sorted()
                    .toList()) {
                SCRIPT.matcher(Files.readString(page))
                        .results()
                        .forEach(script -> found.add(DOCS.relativize(page) + ": " + script.group()));
            }
        }
        assertThat(found).isEmpty();
    }

    @Test
    void theTroubleshootingPageNamesOnlyCommandsAndOptionsThatExist() throws IOException {
        CommandLine root = new OttlaCli(Console.ofProcess()).root();
        Stream<String> lines = Pattern.compile("`ottla ([^`]+)`")
                .matcher(Files.readString(DOCS.resolve("troubleshooting.md")))
                .results()
                .map(found -> found.group(1));

        assertThat(lines).isNotEmpty().allSatisfy(line -> {
            CommandLine command = root;
            for (String word : line.split(" ")) {
                if (word.startsWith("--")) {
                    assertThat(command.getCommandSpec().optionsMap()).as(line).containsKey(word);
                } else if (!command.getSubcommands().isEmpty()) {
                    assertThat(command.getSubcommands()).as(line).containsKey(word);
                    command = command.getSubcommands().get(word);
                }
            }
        });
    }

    @Test
    void theCommandsOfTheAdministrationPageAreValid() throws IOException {
        List<String> lines = Files.readAllLines(DOCS.resolve("administration.md")).stream()
                .filter(line -> line.startsWith("ottla "))
                .toList();
        assertThat(lines)
                .isNotEmpty()
                .allSatisfy(line -> new OttlaCli(Console.ofProcess(), line.split(" ", 3)[1])
                        .root()
                        .parseArgs(line.substring("ottla ".length()).split(" ")));
    }
}

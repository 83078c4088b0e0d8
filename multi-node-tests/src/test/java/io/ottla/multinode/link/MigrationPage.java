package io.ottla.multinode.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Does what a section of the pages about migrations shows, in one folder and with a test's addresses. */
final class MigrationPage {
    private static final Pattern COMMAND = Pattern.compile("(?m)^\\$ (.*)$");
    private static final Pattern PROPERTIES = Pattern.compile("(?s)```properties\\n(.*?)```");
    private static final Pattern FILE = Pattern.compile("`([a-z-]+\\.properties)`");

    private final Peers peers;
    private final Path folder;
    private final Map<String, String> addresses;
    private final List<String> sections = new ArrayList<>();
    private final List<PeerProcess> jobs = new ArrayList<>();

    /** The addresses are by the names of the page's variables. */
    MigrationPage(Peers peers, Path folder, Map<String, String> addresses) throws IOException {
        this.peers = peers;
        this.folder = folder;
        this.addresses = addresses;
        for (String page : List.of("migrate-from-kafka.md", "migrate-in-stages.md")) {
            sections.addAll(List.of(Files.readString(Build.compatibilityPage().resolveSibling(page))
                    .split("(?m)^## ")));
        }
    }

    /** Appends a section's properties to the file that it names, runs its commands, and returns their output. */
    String follow(String heading) throws IOException {
        String section = sections.stream()
                .filter(one -> one.startsWith(heading))
                .findFirst()
                .orElseThrow();
        for (MatchResult block : PROPERTIES.matcher(section).results().toList()) {
            Path file = folder.resolve(
                    FILE.matcher(section).results().findFirst().orElseThrow().group(1));
            String lines = block.group(1)
                    .replace("ottla1:9092", addresses.get("OTTLA"))
                    .replace("kafka1:9092", addresses.get("KAFKA"));
            Files.writeString(file, "\n" + lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        List<String> outputs = COMMAND.matcher(section)
                .results()
                .map(command -> run(command.group(1)))
                .toList();
        assertThat(outputs).as("the commands of " + heading).isNotEmpty();
        return String.join("", outputs);
    }

    /** Runs a command as a shell would; it must succeed. */
    String run(String written) {
        String command = Pattern.compile("\\$([A-Z]+)")
                .matcher(written)
                .replaceAll(variable -> addresses.get(variable.group(1)));
        if (command.startsWith("kill %")) {
            jobs.get(Integer.parseInt(command.substring("kill %".length())) - 1).terminate();
            return "";
        }
        if (command.endsWith(" &")) {
            PeerProcess job = peers.startOttla(
                    folder, command.replaceAll("^\\./ottla | &$", "").split(" "));
            jobs.add(job);
            if (command.contains(" start ")) {
                await().failFast(() -> assertThat(job.isAlive()).as(job.log()).isTrue())
                        .until(() -> job.log().contains("Ottla is ready"));
            }
            return "";
        }
        assertThat(command).as("a command must name one of the test's clusters").containsPattern("--(url|bootstrap) ");
        return ClientProcess.command("sh", "-c", "cd \"$FOLDER\" && " + command.replace("./ottla", "\"$LAUNCHER\""))
                .environment("FOLDER", folder.toString())
                .environment("LAUNCHER", Build.launcher().toString())
                .environment("OTTLA_BUILD", "off")
                .output();
    }
}

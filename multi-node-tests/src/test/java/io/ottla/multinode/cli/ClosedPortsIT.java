package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Safety rule S3 for each example of the manual that listens beyond loopback, and for the image. ChartIT checks it for the chart. */
@Tag("faults")
@Tag("part:security")
class ClosedPortsIT {
    private static final String CLUSTERS = "docs/clusters.md";
    private static final Pattern PLAINTEXT = Pattern.compile("(?m)(?<=^listeners=|,)PLAINTEXT://[^:]*:(\\d+)");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path dir;

    /** The other examples with {@code --join} join it, each from a further machine. */
    @Test
    void theFirstClusterServesOnlyThoseWhoLogIn() throws IOException {
        List<Example> page =
                Example.all().filter(one -> one.page().equals(CLUSTERS)).toList();
        String first = page.get(1).starts().get(0);
        List<String> starts = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            starts.add(first.replace("--node-id 1 --advertise node1", "--node-id " + id + " --advertise node" + id));
        }
        Example.all()
                .flatMap(example -> example.starts().stream())
                .filter(start -> start.contains("--join") && !start.equals(first))
                .forEach(starts::add);

        try (Machines machines = new Machines(dir, starts.size())) {
            machines.shell(1, page.get(0).text()).output();
            String key = Folders.read(machines.folder(1).resolve("cluster.key"));
            for (int machine = 1; machine <= starts.size(); machine++) {
                Folders.write(machines.folder(machine).resolve("cluster.key"), key);
                machines.start(machine, starts.get(machine - 1));
            }
            machines.awaitReady();

            assertThat(machines.shell(2, "set -e\n" + page.get(2).text()).output())
                    .contains("node1:9092", "node2:9092", "node3:9092");
            assertThat(machines.openPorts(1, everyEndpoint(machines))).isEmpty();
            for (int machine = 2; machine <= starts.size(); machine++) {
                assertOpenOnlyByTheWord(machines, machine, starts.get(machine - 1));
            }
        }
    }

    /** A block's other commands may need another cluster, so only those for the image and the key run. */
    @ParameterizedTest
    @MethodSource("singleNodes")
    void aSingleNodeIsOpenOnlyByTheWord(Example example) {
        try (Machines machines = new Machines(dir, 1)) {
            settingsFiles()
                    .filter(settings -> settings.page().equals(example.page()))
                    .forEach(settings ->
                            Folders.write(machines.folder(1).resolve("server.properties"), settings.text()));
            Folders.write(machines.folder(1).resolve("connect-distributed.properties"), "group.id=connect\n");
            for (String line : example.lines()) {
                if (Example.startsBeyondLoopback(line)) {
                    machines.start(1, line);
                    machines.awaitReady();
                    assertOpenOnlyByTheWord(machines, 1, line);
                } else if (line.startsWith("docker ") || line.contains("ottla cluster key ")) {
                    machines.shell(1, line).output();
                }
            }
        }
    }

    /** A listener that is named as PLAINTEXT is the word for that listener. */
    @ParameterizedTest
    @MethodSource("settingsFiles")
    void aSettingsFileOpensOnlyItsPlaintextListeners(Example example) {
        try (Machines machines = new Machines(dir, 1)) {
            String settings = example.text();
            Folders.write(
                    machines.folder(1).resolve("server.properties"),
                    settings.replace("/etc/ottla", machines.folder(1).toString()));
            machines.start(1, "ottla start --config server.properties" + prepare(machines, settings));
            machines.awaitReady();

            assertThat(machines.openPorts(1, List.of()))
                    .containsOnlyKeys(PLAINTEXT
                            .matcher(settings)
                            .results()
                            .map(listener -> Integer.valueOf(listener.group(1)))
                            .toList());
        }
    }

    @Test
    void theImageAsksForTheWordAndRunsOtherCommands() {
        assertThat(Folders.read(Build.source("packaging/Dockerfile")))
                .contains("COPY packaging/entrypoint.sh /opt/ottla/\n")
                .endsWith("ENTRYPOINT [\"/opt/ottla/entrypoint.sh\"]\n")
                .doesNotContain("\nCMD");
        try (Machines machines = new Machines(dir, 1)) {
            ClientProcess.Result refused = machines.shell(1, "docker run ottla").run();

            assertThat(refused.exitCode()).isEqualTo(2);
            assertThat(refused.err()).contains("0.0.0.0:9092", "0.0.0.0:8080", "--secure FILE", "--insecure");
            assertThat(machines.folder(1)).isEmptyDirectory();
            assertThat(machines.shell(1, "docker run ottla start --check").output())
                    .contains("valid");
            assertThat(machines.shell(1, "docker run ottla --insecure --advertise node1 --akka 0.0.0.0:2551 --check")
                            .output())
                    .contains("valid");
        }
    }

    static Stream<Example> singleNodes() {
        return Example.all().filter(example -> example.starts().stream().anyMatch(start -> !start.contains("--join")));
    }

    static Stream<Example> settingsFiles() {
        return Example.all().filter(Example::isSettingsBeyondLoopback);
    }

    /** The open examples show that the calls find an open port. */
    private static void assertOpenOnlyByTheWord(Machines machines, int machine, String start) {
        if (start.contains("--insecure")) {
            assertThat(machines.openPorts(machine, List.of()))
                    .containsValues("Kafka's metadata", "GET /metrics answers 200");
        } else {
            assertThat(machines.openPorts(machine, List.of())).as(start).isEmpty();
        }
    }

    /** Makes the certificates that the pages take for granted, and returns the options that go with them. */
    private static String prepare(Machines machines, String settings) {
        if (settings.contains("ssl.keystore.")) {
            machines.shell(1, """
                    set -e
                    ottla cluster certificates --dir ca "node1,localhost,127.0.0.1,$(uname -n)"
                    cp -R ca/node1 certificates
                    cp ca/node1/node.pem broker.pem
                    cp ca/ca.pem clients-ca.pem
                    echo admin-secret > password
                    """).output();
            return " --first-user admin --first-user-password-file password";
        }
        if (settings.contains("SSL")) {
            machines.shell(1, "ottla cluster key cluster.key").output();
            return " --secure cluster.key";
        }
        return "";
    }

    /** A call for each operation that the first node describes to its administrator. */
    private static List<String> everyEndpoint(Machines machines) throws IOException {
        String description = machines.shell(1, """
                curl -fsS --noproxy '*' --cacert ca.pem -u "admin:$(sed -n 's/^Password of admin: //p' cluster.key)" \\
                  https://127.0.0.1:8080/openapi.json
                """).output();
        List<String> calls = new ObjectMapper()
                .readTree(description).get("paths").properties().stream()
                        .flatMap(path -> path.getValue().properties().stream()
                                .map(operation -> operation.getKey().toUpperCase(Locale.ROOT))
                                .filter(method -> !method.equals("PARAMETERS"))
                                .map(method -> method + " " + path.getKey().replaceAll("\\{[^}]*}", "1")))
                        .toList();
        assertThat(calls).contains("GET /topics", "DELETE /connectors/1");
        return calls;
    }
}

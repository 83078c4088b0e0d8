package io.ottla.multinode.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.Chromium;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Clients;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Requirement;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's page in Chromium, from another origin and with a login, behind nginx with the manual's settings, through a restart. */
@Tag("system")
@Tag("part:http")
class StreamPageIT {
    private static final String MANUAL = Folders.read(Build.source("docs/rest-proxy.md"));

    private final List<String> addresses = FreePorts.addresses(2);
    private final String site = addresses.get(0);
    private final String proxy = addresses.get(1);
    private final List<Process> processes = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        processes.forEach(process -> process.descendants().forEach(ProcessHandle::destroy));
        processes.forEach(StreamPageIT::end);
    }

    @Test
    void thePageShowsEveryRecordOnce() throws Exception {
        NodeSettings settings = NodeSettings.named("StreamPageIT")
                .with(
                        "ottla.http.basic.users.file",
                        Folders.write(folder.resolve("users"), "alice: secret").toString())
                .with("ottla.http.cors.origins", "http://" + site);
        try (OttlaProcess node = OttlaProcess.start(settings)) {
            JavaClients.createTopic(node.bootstrap(), "orders", 3, Map.of());
            produce(node, "old");
            Process nginx = startNginx(node);
            String cluster = "http://" + proxy + "/v3/clusters/" + clusterId(node);
            Path said = openPage(cluster);
            await().atMost(ClusterOfProcesses.WITHIN).until(() -> Folders.read(said), text -> text.contains("live"));

            node.terminate();
            await().atMost(ClusterOfProcesses.WITHIN)
                    .until(() -> Folders.read(folder.resolve("access.log")).contains(" 502 "));
            end(nginx);
            node.restart();
            produce(node, "missed 1", "missed 2", "missed 3");
            startNginx(node);
            produce(node, "<b>last</b>");

            await().atMost(ClusterOfProcesses.WITHIN).until(() -> Folders.read(said), text -> text.endsWith("]\n"));
            assertThat(Folders.read(said))
                    .isEqualTo("live\n[\"missed 1\",\"missed 2\",\"missed 3\",\"<b>last</b>\"]\n");
            assertThat(producedLines(cluster, 3_000)).as("a body above 1 MB").isEqualTo(3_000);
            node.closeAndForget();
        }
    }

    private static String block(String language) {
        int start = MANUAL.indexOf("```" + language + "\n") + language.length() + 4;
        return MANUAL.substring(start, MANUAL.indexOf("```", start));
    }

    private Path openPage(String cluster) {
        Path page = Folders.write(
                folder.resolve("page.html"),
                block("html").replace("https://kafka.example.com/v3/clusters/ID", cluster));
        Path said = Folders.write(folder.resolve("page.log"), "");
        String port = site.substring(site.indexOf(':') + 1);
        processes.add(Clients.javaScript("stream-page.js", page.toString(), port, "alice", "secret", "last")
                .environment("CHROMIUM", Chromium.require())
                .startLogging(said));
        return said;
    }

    private Process startNginx(OttlaProcess node) {
        String temporary = List.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi").stream()
                .reduce("", (lines, kind) -> lines + kind + "_temp_path " + kind + ";\n");
        Path config = Folders.write(folder.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; error_log stderr;
                events {}
                http { access_log access.log; %s server { listen %s; %s } }
                """.formatted(
                temporary,
                proxy,
                block("nginx").replace("127.0.0.1:8080", node.addresses().http())));
        Process nginx = ClientProcess.command(
                        Requirement.program("nginx").toString(), "-p", folder + "/", "-c", config.toString())
                .startLogging(folder.resolve("nginx.log"));
        processes.add(nginx);
        return nginx;
    }

    private static void end(Process process) {
        process.destroy();
        process.onExit().join();
    }

    private static String clusterId(OttlaProcess node) {
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            return JavaClients.get(admin.describeCluster().clusterId());
        }
    }

    private static void produce(OttlaProcess node, String... values) {
        try (Producer<String, String> producer = JavaClients.producer(node.bootstrap(), Map.of())) {
            List.of(values)
                    .forEach(value -> JavaClients.get(producer.send(new ProducerRecord<>("orders", 1, null, value))));
        }
    }

    private static long producedLines(String cluster, int records) throws Exception {
        String record = "{\"value\":{\"type\":\"STRING\",\"data\":\"" + "x".repeat(500) + "\"}}\n";
        HttpRequest request = HttpRequest.newBuilder(URI.create(cluster + "/topics/orders/records"))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", "application/json")
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString("alice:secret".getBytes(StandardCharsets.UTF_8)))
                .POST(HttpRequest.BodyPublishers.ofString(record.repeat(records)))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofLines())
                .body()
                .filter(line -> line.contains("\"error_code\":200"))
                .count();
    }
}

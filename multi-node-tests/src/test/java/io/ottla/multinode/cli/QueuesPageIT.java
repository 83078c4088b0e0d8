package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Requirement;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands and the program of docs/queues.md, and expects the output that the page shows. */
@Tag("system")
@Tag("part:queues")
class QueuesPageIT {
    private static final String PYTHON_WORK = """
            def work(job):
                name, count = job["value"]["data"], job["delivery_count"]
                print("begun", name, count, flush=True)
                if name == "flaky" and count < 3: raise ValueError("the database is down")
                time.sleep(5 if name == "long" else 0)
                print("done", name, count, flush=True)""";
    private static final String JS_WORK = """
            async function work({ value: { data: name }, delivery_count: count }) {
              console.log('begun', name, count);
              if (name === 'flaky' && count < 3) throw new Error('the database is down');
              await sleep(name === 'long' ? 5000 : 0);
              console.log('done', name, count);
            }""";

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
        String script = "cd \"$FOLDER\"\nottla() { [ $1 = scheduled ] || set -- \"$@\" --bootstrap " + kafka
                + "; \"$LAUNCHER\" \"$@\"; }\n" + String.join("\n", blocks(page, "sh"));

        String output = ClientProcess.command("bash", "-euo", "pipefail", "-c", script)
                .environment("FOLDER", folder.toString())
                .environment("LAUNCHER", Build.launcher().toString())
                .environment("OTTLA_BUILD", "off")
                .environment(
                        "OTTLA_JAR", Build.source("server/target/ottla.jar").toString())
                .within(Duration.ofMinutes(3))
                .output();

        assertThat(blocks(page, "text"))
                .hasSize(6)
                .allSatisfy(shown -> assertThat(output).contains(shown));
        assertThat(output)
                .contains(
                        "\"data\":\"resize\"},\"delivery_count\":1,\"receipt\":",
                        "{\"error_code\":200}",
                        "dlq.workers.jobs.ottla-890f0552820e06a98eaa, 2 records");
    }

    /** The test gives the page's worker other jobs, shorter leases and shorter delays. */
    @ParameterizedTest
    @ValueSource(strings = {"python", "js"})
    void theCompleteWorkerRenewsBacksOffAndStopsCleanly(String language, @TempDir Path folder) throws Exception {
        boolean python = language.equals("python");
        String program = python ? "python3" : "node";
        Requirement.program(program);
        String name = "worker-" + language;
        String source = blocks(Files.readString(Build.source("docs/queues.md")), language)
                .get(0)
                .replaceFirst("(?m)^(def|async function) work.*", python ? PYTHON_WORK : JS_WORK)
                .replace("/topics/jobs/", "/topics/" + name + "/")
                .replace("lease_ms=30000", "lease_ms=3000")
                .replace("15_000", "100");
        Path file = Files.writeString(folder.resolve(python ? "worker.py" : "worker.mjs"), source);
        JavaClients.createTopic(NODE.bootstrap(), name, 1, Map.of());
        String group;
        try (Admin admin = JavaClients.admin(NODE.bootstrap())) {
            group = NODE.httpUrl() + "/v3/clusters/"
                    + JavaClients.get(admin.describeCluster().clusterId()) + "/share-groups/" + name;
        }
        ClientProcess command = ClientProcess.command(program, file.toString()).environment("G", group);
        Path log = folder.resolve("log");

        // It is stopped in the middle of a job that outlasts its lease.
        send(name, "flaky");
        Process worker = command.startLogging(log);
        await().until(() -> Files.readString(log).contains("done flaky 3"));
        send(name, "long");
        await().until(() -> Files.readString(log).contains("begun long 1"));
        worker.destroy();
        assertThat(worker.waitFor()).isZero();
        assertThat(Files.readString(log)).contains("done long 1").doesNotContain("POST failed");

        // It is stopped while it waits, and gets a job after that.
        worker = command.startLogging(log);
        send(name, "quick");
        await().until(() -> Files.readString(log).contains("done quick 1"));
        worker.destroy();
        send(name, "late");
        assertThat(worker.waitFor()).isZero();
        assertThat(Files.readString(log)).doesNotContain("begun late");
        String left = ClientProcess.command("curl", "-s", group + "/topics/" + name + "/records?max_records=10")
                .output();
        assertThat(left).containsOnlyOnce("\"receipt\"").contains("\"data\":\"late\"},\"delivery_count\":1,");
    }

    /** A node is killed in the middle of its first response. Its successor refuses the login. */
    @ParameterizedTest
    @ValueSource(strings = {"python", "js"})
    void theCompleteWorkerLogsInAndOutlastsABrokenResponse(String language, @TempDir Path folder) throws Exception {
        boolean python = language.equals("python");
        String program = python ? "python3" : "node";
        Requirement.program(program);
        Path file = Files.writeString(
                folder.resolve(python ? "worker.py" : "worker.mjs"),
                blocks(Files.readString(Build.source("docs/queues.md")), language)
                        .get(0));
        List<String> logins = new CopyOnWriteArrayList<>();
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/", call -> {
            logins.add(call.getRequestHeaders().getFirst("Authorization"));
            byte[] body = "{\"message\":\"wrong password\"}".getBytes(StandardCharsets.UTF_8);
            boolean broken = logins.size() == 1;
            call.sendResponseHeaders(broken ? 200 : 401, body.length);
            call.getResponseBody().write(body, 0, broken ? 5 : body.length);
            call.getResponseBody().flush();
            call.getResponseBody().close();
        });
        node.start();
        try {
            ClientProcess.Result result = ClientProcess.command(program, file.toString())
                    .environment("G", "http://127.0.0.1:" + node.getAddress().getPort())
                    .environment("AUTH", "Bearer token")
                    .run();

            assertThat(logins).as(result.story()).containsExactly("Bearer token", "Bearer token");
            assertThat(result.exitCode()).isOne();
            assertThat(result.out() + result.err()).contains("wrong password");
        } finally {
            node.stop(0);
        }
    }

    private static void send(String topic, String job) {
        try (var producer = JavaClients.producer(NODE.bootstrap(), Map.of())) {
            JavaClients.get(producer.send(new ProducerRecord<>(topic, job)));
        }
    }

    static List<String> blocks(String page, String language) {
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}

package io.ottla.multinode.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.TlsPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;

/** The calls of a queue's HTTP workers. Each goes to a random node with the role http, as through a load balancer. Thread-safe. */
final class HttpWorkers {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http;
    private final ClusterOfProcesses cluster;
    private final List<Integer> proxies;
    private final String name;
    private final String group;
    private final String records;

    /** The group has the topic's name. */
    HttpWorkers(ClusterOfProcesses cluster, String clusterId, String topic) {
        this.http = TlsPorts.httpClient(cluster.node(1).addresses().http());
        this.cluster = cluster;
        this.name = topic;
        this.proxies = IntStream.rangeClosed(1, cluster.nodes().size())
                .filter(node -> cluster.node(node)
                        .settings()
                        .settings()
                        .getOrDefault("ottla.roles", "http")
                        .contains("http"))
                .boxed()
                .toList();
        this.group = "/v3/clusters/" + clusterId + "/share-groups/" + topic;
        this.records = group + "/topics/" + topic + "/records?key_format=STRING&";
    }

    private HttpRequest.Builder to(String path) {
        int node = proxies.get(ThreadLocalRandom.current().nextInt(proxies.size()));
        return HttpRequest.newBuilder(
                        URI.create(TlsPorts.url(cluster.node(node).addresses().http()) + path))
                .timeout(TIMEOUT);
    }

    /** Missing if the node does not answer. */
    private JsonNode call(HttpRequest request) throws InterruptedException {
        try {
            return JSON.readTree(
                    http.send(request, HttpResponse.BodyHandlers.ofString()).body());
        } catch (IOException away) {
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            return MissingNode.getInstance();
        }
    }

    /** The jobs of one long poll; none if it fails. */
    List<JsonNode> lease(int most, Duration lease) throws InterruptedException {
        return lease(most, lease, TIMEOUT);
    }

    /** A call that is given up after {@code patience} may have taken jobs, which then wait until their lease ends. */
    List<JsonNode> lease(int most, Duration lease, Duration patience) throws InterruptedException {
        JsonNode answer = call(to(records + "timeout_ms=500&max_records=" + most + "&lease_ms=" + lease.toMillis())
                .timeout(patience)
                .build());
        return StreamSupport.stream(answer.path("data").spliterator(), false).toList();
    }

    /** Repeats a verdict until its outcome is known, and returns that answer. */
    JsonNode say(JsonNode job, String verdict, BooleanSupplier goesOn) throws InterruptedException {
        JsonNode answer = MissingNode.getInstance();
        while (goesOn.getAsBoolean()
                && !List.of(200, 40903, 40010)
                        .contains(answer.path("error_code").asInt())) {
            answer = call(to(group + "/receipts/" + job.path("receipt").asText() + "/" + verdict)
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .build());
        }
        return answer;
    }

    /** Repeats the same verdict on many jobs until each outcome is known. {@code fields} are JSON, as in an entry of the list. */
    void sayAll(List<JsonNode> jobs, String fields) throws InterruptedException {
        String body = jobs.stream()
                .map(job -> "{\"receipt\":" + job.path("receipt") + "," + fields + "}")
                .collect(Collectors.joining(",", "{\"acknowledgements\":[", "]}"));
        List<String> codes = List.of("503");
        while (!jobs.isEmpty() && (codes.isEmpty() || codes.stream().anyMatch(code -> code.startsWith("503")))) {
            codes = call(to(group + "/acknowledgements")
                            .header("Content-Type", "application/json")
                            .POST(HttpRequest.BodyPublishers.ofString(body))
                            .build())
                    .findValuesAsText("error_code");
        }
        assertThat(codes)
                .as("the outcomes of %s", fields)
                .allMatch(code -> jobs.isEmpty() || code.equals("200") || code.equals("40903"));
    }

    /** The queue's description; missing if it fails. */
    JsonNode describe() throws InterruptedException {
        JsonNode answer =
                call(to(records.substring(0, records.indexOf("/records"))).build());
        return answer.has("waiting") ? answer : MissingNode.getInstance();
    }

    /** The console's plan for the group's open dead letters; missing if it fails. */
    JsonNode openLetters() throws InterruptedException {
        JsonNode answer =
                call(to("/console/api/group/redrive-plan?group=" + name).build());
        return answer.has("open") ? answer : MissingNode.getInstance();
    }

    /** Has the console redrive the letters of these jobs. That may fail halfway. */
    void redrive(Collection<String> jobs) throws InterruptedException {
        call(to("/console/api/group/redrive?group=" + name + "&job=" + String.join(",", jobs))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build());
    }

    /** A stream that is open. */
    interface OpenStream {
        /** Stops new jobs, and returns when the last one has come. */
        void drain() throws Exception;
    }

    /** Opens a stream of JSON lines. It is drained through any node. */
    OpenStream openLines(String query, Consumer<JsonNode> got) throws Exception {
        var response = http.send(
                to(records + query)
                        .timeout(ClusterOfProcesses.WITHIN)
                        .header("Accept", "application/x-ndjson")
                        .build(),
                HttpResponse.BodyHandlers.ofLines());
        assertThat(response.statusCode())
                .as(() -> response.uri() + " answers " + response.body().toList())
                .isEqualTo(200);
        String id = response.headers().firstValue("Ottla-Stream-Id").orElseThrow();
        CompletableFuture<?> ended = CompletableFuture.runAsync(
                () -> response.body()
                        .filter(line -> !line.isBlank())
                        .map(HttpWorkers::parse)
                        .forEach(got),
                work -> new Thread(work, "a worker's stream").start());
        return () -> {
            HttpRequest drain = to(group + "/streams/" + id + "/drain")
                    .timeout(ClusterOfProcesses.WITHIN)
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .build();
            assertThat(call(drain).toString()).isEqualTo("{\"error_code\":200}");
            ended.get(ClusterOfProcesses.WITHIN.toSeconds(), TimeUnit.SECONDS);
        };
    }

    /** Opens a WebSocket. */
    OpenStream openSocket(String query, Consumer<JsonNode> got) throws Exception {
        CompletableFuture<JsonNode> drained = new CompletableFuture<>();
        StringBuilder text = new StringBuilder();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
                text.append(part);
                if (last) {
                    JsonNode message = parse(text.toString());
                    text.setLength(0);
                    (message.has("drained") ? (Consumer<JsonNode>) drained::complete : got).accept(message);
                }
                socket.request(1);
                return null;
            }
        };
        URI address = URI.create(to(records + query).build().uri().toString().replaceFirst("http", "ws"));
        WebSocket socket =
                http.newWebSocketBuilder().buildAsync(address, listener).get();
        return () -> {
            socket.sendText("{\"type\":\"DRAIN\"}", true).get();
            drained.get(ClusterOfProcesses.WITHIN.toSeconds(), TimeUnit.SECONDS);
            socket.sendClose(WebSocket.NORMAL_CLOSURE, "").get();
        };
    }

    /** Opens a stream, and acknowledges nothing. Returns when the node has ended it, or after a while. */
    void hang(Duration lease, Consumer<JsonNode> got) throws InterruptedException {
        HttpRequest request = to(records + "max_records=3&lease_ms=" + lease.toMillis())
                .header("Accept", "application/x-ndjson")
                .build();
        CompletableFuture<?> stream = http.sendAsync(request, HttpResponse.BodyHandlers.ofLines())
                .thenAcceptAsync(
                        response -> response.body()
                                .filter(line -> line.contains("\"receipt\""))
                                .forEach(line -> got.accept(parse(line))),
                        work -> new Thread(work, "a hung worker").start());
        try {
            stream.get(10, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException cut) {
            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
        }
    }

    private static JsonNode parse(String line) {
        try {
            return JSON.readTree(line);
        } catch (IOException torn) {
            return MissingNode.getInstance();
        }
    }
}

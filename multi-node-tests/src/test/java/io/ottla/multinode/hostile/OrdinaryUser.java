package io.ottla.multinode.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Alice, who writes records all the time, and now and then logs in anew on both ports. */
final class OrdinaryUser implements AutoCloseable {
    private final CrowdedNode node;
    private final String http;
    private final String topic;
    private final SSLContext tls;
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final CompletableFuture<Void> writing;
    private volatile boolean stopping;

    OrdinaryUser(CrowdedNode node, String http, String topic) {
        this.node = node;
        this.http = http;
        this.topic = topic;
        this.tls = node.tls();
        this.writing = CompletableFuture.runAsync(this::keepWriting, task -> new Thread(task, "alice").start());
    }

    /** The linger paces it. */
    private void keepWriting() {
        try (Producer<String, String> producer =
                JavaClients.producer(node.logins(), JavaClients.plus(CrowdedNode.alice(), "linger.ms", 50))) {
            while (!stopping) {
                write(producer);
            }
        }
    }

    private void write(Producer<String, String> producer) {
        JavaClients.get(producer.send(new ProducerRecord<>(topic, "record")));
        acknowledged.incrementAndGet();
    }

    /** New connections to both ports are served, a request with the longest position included. */
    void assertServed(String beside) throws IOException, InterruptedException {
        try (Producer<String, String> producer = JavaClients.producer(node.logins(), CrowdedNode.alice())) {
            write(producer);
        }
        assertThat(get("/topics")).as(beside).contains(topic);
    }

    String get(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(
                        HttpRequest.newBuilder(URI.create("https://" + http + path))
                                .header("Authorization", CrowdedNode.basic("alice", CrowdedNode.PASSWORD))
                                .header("Last-Event-ID", "7".repeat(192 << 10))
                                .timeout(Duration.ofSeconds(60))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    /** Stops writing, and returns how many records were acknowledged. Fails if one was not. */
    int finish() {
        stopping = true;
        writing.join();
        return acknowledged.get();
    }

    @Override
    public void close() {
        stopping = true;
    }
}

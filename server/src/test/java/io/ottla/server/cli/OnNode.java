package io.ottla.server.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.server.Node;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Commands and HTTP requests for one node, with a folder for their files. */
record OnNode(Node node, Path folder) {
    static final ObjectMapper JSON = new ObjectMapper();

    /** Runs space-separated arguments with the node's addresses. A tilde stands for a space within an argument. */
    CapturedCli run(int exitCode, String line) {
        String brokers = line.startsWith("schema") ? "" : " --bootstrap " + node.kafka();
        String url = line.matches("(schema|tail|produce) .*") ? " --url " + node.httpUrl() : "";
        return CapturedCli.run(exitCode, line + brokers + url, "~");
    }

    Path file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "input", ""), text);
    }

    /** Single quotes in the body stand for double ones. */
    JsonNode http(String method, String path, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(node.httpUrl() + path))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", "application/json")
                .method(
                        method,
                        body.isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        return JSON.readTree(HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body());
    }

    /** Leaves a transaction with one record open until the producer is closed. */
    KafkaProducer<String, String> openTransaction(String topic) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        node.kafka().toString(),
                        "transactional.id",
                        topic,
                        "transaction.timeout.ms",
                        600_000),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        var unused = producer.send(new ProducerRecord<>(topic, 0, null, "open"));
        producer.flush();
        return producer;
    }
}

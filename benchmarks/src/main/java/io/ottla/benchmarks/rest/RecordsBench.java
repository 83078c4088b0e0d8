package io.ottla.benchmarks.rest;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;

/** Records of 1 KiB, as bytes and as Avro, written and read by HTTP and by Kafka's Java clients; all acknowledgements; records per second. */
final class RecordsBench {
    static final int BATCH = 100;

    private static final int SIZE = 1024;
    private static final int CONNECTIONS = 4;
    /** So many records of a stream make a chunk of 14 KiB, about what curl sends at once. */
    private static final int CHUNK = 10;

    private final URI http;
    private final String kafka;
    private final int records;
    private final String cluster;
    private final byte[] value = new byte[SIZE];
    private final String base64;
    private final AvroOrders orders;

    RecordsBench(URI http, String kafka, String cluster, int records) {
        this.http = http;
        this.kafka = kafka;
        this.records = records;
        this.cluster = cluster;
        orders = new AvroOrders(http);
        new Random(1).nextBytes(value);
        base64 = Base64.getEncoder().encodeToString(value);
    }

    /** Records per second of one workload. */
    record Rates(double http, double javaClient) {}

    /** Runs each workload once, on topics that are deleted afterwards. HTTP writes first in every other round. */
    Map<String, Rates> round(int round) throws Exception {
        String prefix = "bench-" + System.nanoTime();
        String java = prefix + "-java";
        String rest = prefix + "-rest";
        String avro = prefix + "-avro";
        Map<String, Rates> rates = new LinkedHashMap<>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka))) {
            admin.createTopics(Stream.of(java, rest, avro)
                            .map(topic -> new NewTopic(topic, 1, (short) 1))
                            .toList())
                    .all()
                    .get();
            double producer = round % 2 == 1 ? javaProducer(java, new ByteArraySerializer(), value) : 0;
            double batches = batches(rest, "binary", "", '"' + base64 + '"');
            double stream = stream(rest);
            if (round % 2 == 0) {
                producer = javaProducer(java, new ByteArraySerializer(), value);
            }
            double consumer = javaConsumer(java, new ByteArrayDeserializer());
            rates.put("produce-batches", new Rates(batches, producer));
            rates.put("produce-stream", new Rates(stream, producer));
            rates.put("read-ndjson", new Rates(read(java, "application/x-ndjson", "BINARY"), consumer));
            rates.put("read-events", new Rates(read(java, "text/event-stream", "BINARY"), consumer));
            double avroProducer = javaProducer(avro, orders.serializer(), orders.record());
            rates.put(
                    "produce-avro",
                    new Rates(batches(rest, "avro", orders.schemaField(), orders.json()), avroProducer));
            rates.put(
                    "read-avro",
                    new Rates(read(avro, "application/x-ndjson", "AVRO"), javaConsumer(avro, orders.deserializer())));
            admin.deleteTopics(List.of(java, rest, avro)).all().get();
        }
        return rates;
    }

    /** The proxy's producer is connected already, so this one's start and close are not timed either. */
    private <T> double javaProducer(String topic, Serializer<T> serializer, T data) throws Exception {
        try (KafkaProducer<byte[], T> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", kafka, "acks", "all"), new ByteArraySerializer(), serializer)) {
            ProducerRecord<byte[], T> record = new ProducerRecord<>(topic, 0, null, data);
            producer.send(record).get();
            long begin = System.nanoTime();
            for (int i = 1; i < records; i++) {
                producer.send(record);
            }
            long written = producer.send(record).get().offset();
            if (written != records) {
                throw new IOException("the producer wrote " + written + " of " + records + " records");
            }
            return rate(begin);
        }
    }

    private double batches(String topic, String format, String schemaField, String data) throws Exception {
        String record = "{\"partition\":0,\"value\":" + data + "}";
        String body = "{" + schemaField + "\"records\":[" + (record + ",").repeat(BATCH - 1) + record + "]}";
        byte[] request = HttpConnection.post(
                "/topics/" + topic,
                "application/vnd.kafka." + format + ".v2+json",
                body.getBytes(StandardCharsets.UTF_8));
        ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);
        long begin = System.nanoTime();
        try {
            List<Future<Void>> clients = new ArrayList<>();
            for (int c = 0; c < CONNECTIONS; c++) {
                int share = records / BATCH / CONNECTIONS + (c < records / BATCH % CONNECTIONS ? 1 : 0);
                Callable<Void> client = () -> send(request, share);
                clients.add(threads.submit(client));
            }
            for (Future<Void> client : clients) {
                client.get();
            }
        } finally {
            threads.shutdownNow();
        }
        return rate(begin);
    }

    private Void send(byte[] request, int times) throws IOException {
        try (HttpConnection connection = new HttpConnection(http)) {
            for (int i = 0; i < times; i++) {
                String answer = connection.exchange(request);
                if (!answer.contains("\"offset\":") || answer.contains("\"error_code\":5")) {
                    throw new IOException("not all of a batch was written: " + answer);
                }
            }
        }
        return null;
    }

    private double stream(String topic) throws Exception {
        byte[] chunk = chunk();
        long begin = System.nanoTime();
        try (HttpConnection connection = new HttpConnection(http)) {
            OutputStream out = new BufferedOutputStream(connection.out(), 64 << 10);
            out.write(HttpConnection.head(
                            "POST",
                            cluster + "/topics/" + topic + "/records",
                            "Content-Type: application/json",
                            "Transfer-Encoding: chunked")
                    .getBytes(StandardCharsets.UTF_8));
            Thread writer = new Thread(() -> write(out, chunk));
            writer.start();
            connection.readHead();
            count(connection, "\"error_code\":200");
            writer.join();
        }
        return rate(begin);
    }

    private byte[] chunk() {
        byte[] data = ("{\"partition_id\":0,\"value\":{\"type\":\"BINARY\",\"data\":\"" + base64 + "\"}}\n")
                .repeat(CHUNK)
                .getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        chunk.writeBytes((Integer.toHexString(data.length) + "\r\n").getBytes(StandardCharsets.UTF_8));
        chunk.writeBytes(data);
        chunk.writeBytes(new byte[] {'\r', '\n'});
        return chunk.toByteArray();
    }

    private void write(OutputStream out, byte[] chunk) {
        try {
            for (int i = 0; i < records / CHUNK; i++) {
                out.write(chunk);
            }
            out.write("0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            out.flush();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private double javaConsumer(String topic, Deserializer<?> deserializer) throws IOException {
        try (KafkaConsumer<byte[], ?> consumer =
                new KafkaConsumer<>(Map.of("bootstrap.servers", kafka), new ByteArrayDeserializer(), deserializer)) {
            TopicPartition partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            consumer.position(partition);
            long begin = System.nanoTime();
            for (int seen = 0; seen < records; ) {
                int count = consumer.poll(Duration.ofSeconds(30)).count();
                if (count == 0) {
                    throw new IOException("the consumer read " + seen + " of " + records + " records");
                }
                seen += count;
            }
            return rate(begin);
        }
    }

    private double read(String topic, String type, String format) throws Exception {
        long begin = System.nanoTime();
        try (HttpConnection connection = new HttpConnection(http)) {
            connection
                    .out()
                    .write(HttpConnection.get(
                            cluster + "/topics/" + topic + "/records?from=beginning&value_format=" + format + "&limit="
                                    + records,
                            "Accept: " + type));
            connection.readHead();
            count(connection, "\"value\":{\"type\":");
        }
        return rate(begin);
    }

    /** Reads lines until so many as there are records have the mark. */
    private void count(HttpConnection connection, String mark) throws IOException {
        BufferedReader lines = new BufferedReader(
                new InputStreamReader(connection.chunkedBody(), StandardCharsets.ISO_8859_1), 64 << 10);
        int seen = 0;
        while (seen < records) {
            String line = lines.readLine();
            if (line == null) {
                throw new IOException("only " + seen + " of " + records + " records were answered");
            }
            if (line.contains(mark)) {
                seen++;
            }
        }
    }

    private double rate(long begin) {
        return records * 1e9 / (System.nanoTime() - begin);
    }
}

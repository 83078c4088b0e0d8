package io.ottla.benchmarks.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Run;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import io.ottla.serdes.json.JsonRecord;
import io.ottla.serdes.json.JsonSchemaSerializer;
import io.ottla.serdes.protobuf.ProtobufSerializer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serializer;

/** The node's CPU for records of about 1 KiB in large uncompressed batches: with a contract, and for the same records without one. */
public final class ContractBench {
    private static final String WITHOUT = "no-contract";
    private static final int WARM_ROUNDS = 2;
    private static final String PROTO = """
        syntax = "proto3";
        message Order { int64 id = 1; string customer = 2; int64 at = 3; string state = 4; string note = 5; repeated Line lines = 6; }
        message Line { string sku = 1; string title = 2; int32 count = 3; double price = 4; }
        """;
    private static final String JSON_SCHEMA = """
        {"type": "object", "required": ["id", "lines"], "properties": {
          "id": {"type": "integer"}, "customer": {"type": "string"}, "at": {"type": "integer"},
          "state": {"enum": ["OPEN", "PAID"]}, "note": {"type": "object"},
          "lines": {"type": "array", "items": {"type": "object", "properties": {
            "sku": {"type": "string"}, "title": {"type": "string"}, "count": {"type": "integer"}, "price": {"type": "number"}}}}}}
        """;

    private ContractBench() {}

    private record Cost(double cpuMicros, double perSecond) {}

    public static void measure(Run run) throws Exception {
        run.comparedWith(WITHOUT);
        try (Cluster node = run.cluster(Run.OTTLA, 1, Cluster.SAMPLING).startParts()) {
            for (int round = 1 - (run.isSmoke() ? 0 : WARM_ROUNDS); round <= run.rounds(5); round++) {
                for (String workload : run.workloads("ids", "avro", "protobuf", "json")) {
                    for (String product : round % 2 == 0 ? List.of(WITHOUT, Run.OTTLA) : List.of(Run.OTTLA, WITHOUT)) {
                        Cost cost = sample(node, workload, round, product, run.sample(1.5));
                        if (round > 0) {
                            run.recorder(product, workload).add("cpu_us_per_record", cost.cpuMicros());
                            run.recorder(product, workload).add("records_per_s", cost.perSecond());
                        }
                    }
                }
            }
        }
    }

    private static Cost sample(Cluster node, String workload, int round, String product, Duration time)
            throws Exception {
        NewTopic topic = Clients.topic(workload + "-" + product + "-" + round, 1, 1);
        if (product.equals(Run.OTTLA)) {
            topic.configs().put("confluent.value.schema.validation", "true");
            topic.configs().put("ottla.schema.validation.content", String.valueOf(!workload.equals("ids")));
        }
        String name = node.clients().create(topic);
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(name, value(node, workload, name));
        AtomicReference<Exception> failure = new AtomicReference<>();
        Cost cost;
        try (Producer<byte[], byte[]> producer =
                node.clients().producer("batch.size=524288", "linger.ms=20", "buffer.memory=8388608")) {
            producer.send(record).get();
            double cpuBefore = node.broker().cpuSeconds();
            long begin = System.nanoTime();
            long records = 0;
            for (; System.nanoTime() - begin < time.toNanos(); records++) {
                var _ = producer.send(record, (stored, refusal) -> failure.compareAndSet(null, refusal));
            }
            producer.flush();
            cost = new Cost(
                    (node.broker().cpuSeconds() - cpuBefore) * 1e6 / records,
                    records * 1e9 / (System.nanoTime() - begin));
        }
        if (failure.get() != null) {
            throw failure.get();
        }
        node.clients().delete(List.of(name));
        return cost;
    }

    private static byte[] value(Cluster node, String workload, String topic) throws IOException {
        AvroOrders orders = new AvroOrders(node.http(1));
        ObjectMapper mapper = new ObjectMapper();
        JsonNode order = mapper.readTree(orders.json());
        return switch (workload) {
            case "json" ->
                written(new JsonSchemaSerializer<>(), node, topic, new JsonRecord(mapper.readTree(JSON_SCHEMA), order));
            case "protobuf" -> written(new ProtobufSerializer<DynamicMessage>(), node, topic, message());
            default -> written(orders.serializer(), node, topic, orders.record());
        };
    }

    private static DynamicMessage message() throws IOException {
        DynamicMessage.Builder order = DynamicMessage.newBuilder(
                new ProtobufLanguage().parse(PROTO, List.of(), false).file().findMessageTypeByName("Order"));
        String line = " lines { sku: 'TEA-0042-500' title: '" + "oolong ".repeat(10) + "' count: 3 price: 19.99 }";
        TextFormat.merge(
                "id: 123456789 customer: 'alice@example.com' at: 1766744130123 state: 'PAID' note: '"
                        + "note ".repeat(10) + "'" + line.repeat(10),
                order);
        return order.build();
    }

    private static <T> byte[] written(Serializer<T> serializer, Cluster node, String topic, T value) {
        try (serializer) {
            serializer.configure(Map.of("schema.registry.url", node.http(1).toString()), false);
            return serializer.serialize(topic, value);
        }
    }
}

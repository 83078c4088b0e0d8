package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.OttlaCluster;
import io.ottla.testkit.OttlaTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Records that do not all fit into one answer to a follower, on a cluster that has nothing else to do. */
@Tag("nodes")
@Tag("part:broker")
class LargeRecordsTest {
    private static final int PARTITIONS = 60;

    /** No follower is ever thrown out of the ISR here, so each has to get every record. */
    @Test
    @OttlaTest(brokers = 3, settings = "replica.lag.time.max.ms=3600000")
    void reachEveryReplicaThoughNothingIsWrittenAfterThem(OttlaCluster cluster) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers(), "acks", "all");
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic("large", PARTITIONS, (short) 3)))
                    .all()
                    .get();
        }
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                sent.add(producer.send(new ProducerRecord<>("large", partition, null, new byte[900_000])));
            }

            for (Future<RecordMetadata> each : sent) {
                assertThat(each.get(100, TimeUnit.SECONDS).offset()).isZero();
            }
        }
    }
}

package io.ottla.multinode.twin;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * Shows that asynchronous work is done. A broker does such work in order, so once it has done a later piece on a topic of this
 * class, it has done the piece that a run waits for.
 */
final class Witnesses {
    private static final String SETTINGS = "witness-settings";
    private static final String DELETED = "witness-delete";

    /** Kafka's cleaner, not its retention task, deletes the segments of compacted topics. */
    private static final String COMPACTED = "witness-compact";

    private Witnesses() {}

    /** Creates the topics of this class and those of the coordinators. */
    static void create(Twin twin) {
        for (Side side : twin.sides()) {
            create(side, SETTINGS, Map.of());
            create(side, DELETED, Map.of("retention.ms", "1"));
            create(side, COMPACTED, Map.of("retention.ms", "1", "cleanup.policy", "compact,delete"));
        }
        awaitService(twin);
    }

    private static void create(Side side, String topic, Map<String, String> settings) {
        side.call(CreateTopicsResponseData.class, 7, Requests.createTopic(topic, 1, settings));
    }

    /** Waits until both brokers lead partitions and coordinate groups and transactions. */
    static void awaitService(Twin twin) {
        for (Side side : twin.sides()) {
            for (String topic : List.of(SETTINGS, DELETED, COMPACTED)) {
                Requests.awaitLeader(side, new TopicPartition(topic, 0));
            }
            for (byte kind = 0; kind < 2; kind++) {
                FindCoordinatorRequestData find =
                        new FindCoordinatorRequestData().setKeyType(kind).setKey(SETTINGS);
                side.call(FindCoordinatorResponseData.class, 3, find);
            }
        }
        awaitMetadata(twin);
    }

    /** Waits until both brokers have applied all earlier changes of topics and settings. */
    static void awaitMetadata(Twin twin) {
        // A broker shows a change before it applies it. Showing the second change proves that it has applied the first.
        for (int i = 0; i < 2; i++) {
            String value = String.valueOf(System.nanoTime() & Long.MAX_VALUE);
            for (Side side : twin.sides()) {
                ApiMessage change = Requests.changeSetting(SETTINGS, OpType.SET, "retention.ms", value);
                side.call(IncrementalAlterConfigsResponseData.class, 1, change);
            }
            for (Side side : twin.sides()) {
                side.await("show a changed setting", () -> retentionMs(side), List.of(value)::equals);
            }
        }
    }

    private static List<String> retentionMs(Side side) {
        DescribeConfigsRequestData request = Requests.describeSettings(SETTINGS);
        request.resources().get(0).setConfigurationKeys(List.of("retention.ms"));
        return side.call(DescribeConfigsResponseData.class, 4, request).data().results().get(0).configs().stream()
                .map(DescribeConfigsResourceResult::value)
                .toList();
    }

    /** Waits until retention has looked at every log of this kind on both brokers. */
    static void awaitRetention(Twin twin, boolean compacted) {
        TopicPartition witness = new TopicPartition(compacted ? COMPACTED : DELETED, 0);
        // Ottla's pass is a message to each partition, which comes before any later request.
        long ofOttla = append(twin.ottla(), witness);
        // Kafka's pass that deletes the first record may have begun too early, and the next one may not be over.
        for (int i = 0; i < 3; i++) {
            awaitStartAbove(twin.kafka(), witness, append(twin.kafka(), witness));
        }
        awaitStartAbove(twin.ottla(), witness, ofOttla);
    }

    private static long append(Side side, TopicPartition witness) {
        MemoryRecords records = Batch.sameKey(1, System.currentTimeMillis() - 1000);
        ProduceResponseData response = side.call(
                        ProduceResponseData.class, 12, Requests.produce(side.names(), witness, records))
                .data();
        return Requests.only(response).baseOffset();
    }

    /** Waits until a log starts above this offset. */
    static void awaitStartAbove(Side side, TopicPartition partition, long offset) {
        side.await(
                "delete offset " + offset + " of " + partition,
                () -> Requests.offset(side, partition, ListOffsetsRequest.EARLIEST_TIMESTAMP)
                        .offset(),
                start -> start > offset);
    }
}

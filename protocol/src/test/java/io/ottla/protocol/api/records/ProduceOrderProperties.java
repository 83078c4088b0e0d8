package io.ottla.protocol.api.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.protocol.api.DataNode;
import io.ottla.protocol.api.WireClient;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** librdkafka takes an acknowledgement for one of all earlier batches too. So no batch may be stored before an earlier one. */
class ProduceOrderProperties {
    private static final int SEEDS = 40;
    private static final int BATCHES = 12;
    private static final int MAX_IN_FLIGHT = 5;

    @Test
    void batchesAreStoredInOrderWheneverTheNodeLearnsOfTheirTopic(@TempDir Path folder) {
        try (DataNode node = new DataNode(folder);
                WireClient client = node.connect()) {
            for (int seed = 0; seed < SEEDS; seed++) {
                new History(seed).run(node, client);
            }
        }
    }

    /** A producer that sends all again after a refusal, once its batches in flight are answered. */
    private static final class History {
        private final int seed;
        private final Random random;
        private final Uuid topicId = Uuid.randomUuid();
        private final Queue<Integer> inFlight = new ArrayDeque<>();
        private final boolean byName;
        private final int firstSequence;

        History(int seed) {
            this.seed = seed;
            random = new Random(seed);
            firstSequence = random.nextInt(3) * 40;
            byName = random.nextBoolean();
        }

        void run(DataNode node, WireClient client) {
            int learnsAt = random.nextInt(2 * MAX_IN_FLIGHT);
            int stored = 0;
            int next = 0;
            boolean refused = false;
            for (int step = 0; stored < BATCHES; step++) {
                assertThat(step).as("steps of seed %d", seed).isLessThan(10 * BATCHES);
                if (step == learnsAt) {
                    node.create(topic(), topicId);
                }
                if (inFlight.isEmpty()) {
                    next = stored;
                    refused = false;
                }
                int window = 1 + random.nextInt(MAX_IN_FLIGHT);
                while (!refused && inFlight.size() < window && next < BATCHES) {
                    inFlight.add(next++);
                }
                int batch = inFlight.remove();
                Errors error = send(client, batch);
                if (error == Errors.NONE) {
                    assertThat(batch).as("the next batch of seed %d", seed).isEqualTo(stored++);
                } else {
                    assertThat(error.exception()).as("seed %d", seed).isInstanceOf(RetriableException.class);
                    refused = true;
                }
            }
        }

        private String topic() {
            return "new-" + seed;
        }

        private Errors send(WireClient client, int batch) {
            MemoryRecords records = MemoryRecords.withIdempotentRecords(
                    Compression.NONE, seed, (short) 0, firstSequence + batch, new SimpleRecord(new byte[1]));
            ProduceRequestData request = DataNode.produce(byName ? topic() : "", 0, records);
            request.topicData().iterator().next().setTopicId(byName ? Uuid.ZERO_UUID : topicId);
            ProduceResponseData response = client.ask(DataNode.LAST_BY_NAME + (byName ? 0 : 1), request);
            return Errors.forCode(response.responses()
                    .iterator()
                    .next()
                    .partitionResponses()
                    .get(0)
                    .errorCode());
        }
    }
}

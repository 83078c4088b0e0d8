package io.ottla.benchmarks.growth;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Refusal;
import io.ottla.benchmarks.rig.Run;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/** The live heap that idle transactional ids, groups and producers add to one node with 1 GiB. */
public final class HeldHeap {
    private static final String TOPIC = "held";
    private static final int PARTITIONS = 100;
    private static final int OFFSETS_OF_A_GROUP = 10;
    private static final int CONNECTIONS = 100;
    private static final Pattern TOTAL = Pattern.compile("Total +\\d+ +(\\d+)");
    private static final Set<Errors> EARLY = Set.of(
            Errors.COORDINATOR_LOAD_IN_PROGRESS,
            Errors.COORDINATOR_NOT_AVAILABLE,
            Errors.NOT_COORDINATOR,
            Errors.NOT_LEADER_OR_FOLLOWER);

    /** By then Ottla has stopped the actors of the last ones. */
    private static final long IDLE_AFTER_MS = 7_000;

    private HeldHeap() {}

    public static void measure(Run run) throws Exception {
        int things = run.size(1_000_000, 10_000);
        for (String workload : run.workloads("transactional-ids", "groups", "producers")) {
            for (String product : run.brokers(1)) {
                try (Cluster cluster = run.cluster(product, 1).start()) {
                    prepare(cluster);
                    double before = liveMiB(run, cluster);
                    switch (workload) {
                        case "transactional-ids" -> send(cluster, things, HeldHeap::init);
                        case "groups" -> send(cluster, things / OFFSETS_OF_A_GROUP, HeldHeap::commit);
                        default -> send(cluster, things / PARTITIONS, HeldHeap::produce);
                    }
                    Thread.sleep(IDLE_AFTER_MS);
                    double after = liveMiB(run, cluster);
                    Samples.Recorder recorder = run.recorder(product, workload);
                    recorder.add("live_MiB", after);
                    recorder.add("added_MiB", after - before);
                }
            }
        }
    }

    /** Creates the topic and both coordinators' topics, so that their memory counts as there before. */
    private static void prepare(Cluster cluster) throws Exception {
        try (Admin admin = cluster.clients().admin()) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)))
                    .all()
                    .get();
            admin.fenceProducers(List.of("first")).all().get();
            admin.alterConsumerGroupOffsets("first", Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }
    }

    private static AbstractRequest init(int number) {
        return new InitProducerIdRequest.Builder(new InitProducerIdRequestData()
                        .setTransactionalId("orders-" + number % 4 + "-" + number / 4)
                        .setTransactionTimeoutMs(60_000))
                .build((short) 1);
    }

    private static AbstractRequest commit(int number) {
        var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(TOPIC);
        IntStream.range(0, OFFSETS_OF_A_GROUP)
                .forEach(index -> topic.partitions()
                        .add(new OffsetCommitRequestData.OffsetCommitRequestPartition().setPartitionIndex(index)));
        return new OffsetCommitRequest(
                new OffsetCommitRequestData().setGroupId("run-" + number).setTopics(List.of(topic)), (short) 8);
    }

    private static AbstractRequest produce(int producerId) {
        MemoryRecords batch = MemoryRecords.withIdempotentRecords(
                Compression.NONE,
                1_000_000L + producerId,
                (short) 0,
                0,
                new SimpleRecord(System.currentTimeMillis(), new byte[1]));
        var topic = new ProduceRequestData.TopicProduceData().setName(TOPIC);
        IntStream.range(0, PARTITIONS)
                .forEach(index -> topic.partitionData()
                        .add(new ProduceRequestData.PartitionProduceData()
                                .setIndex(index)
                                .setRecords(batch)));
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(30_000);
        request.topicData().add(topic);
        return new ProduceRequest(request, (short) 9);
    }

    /** Sends the numbered requests, one on each connection at a time, and repeats those that came too early. */
    private static void send(Cluster cluster, int count, IntFunction<AbstractRequest> requests) throws IOException {
        Deque<Integer> left = new ArrayDeque<>(IntStream.range(0, count).boxed().toList());
        List<Line> lines = new ArrayList<>();
        try {
            while (lines.size() < CONNECTIONS) {
                lines.add(new Line(new Socket(InetAddress.getLoopbackAddress(), cluster.port(1))));
            }
            while (!left.isEmpty()) {
                List<Line> used = lines.subList(0, Math.min(lines.size(), left.size()));
                for (Line line : used) {
                    line.send(left.remove(), requests);
                }
                for (Line line : used) {
                    line.receive(left);
                }
            }
        } finally {
            lines.forEach(line -> Utils.closeQuietly(line.socket, "a connection"));
        }
    }

    private static double liveMiB(Run run, Cluster cluster) throws IOException {
        Path log = run.log("histogram");
        Child.complete(log, Child.jdk("jcmd"), String.valueOf(cluster.node(1).pid()), "GC.class_histogram");
        Matcher total = TOTAL.matcher(Files.readString(log));
        long bytes = -1;
        while (total.find()) {
            bytes = Long.parseLong(total.group(1));
        }
        if (bytes < 0) {
            throw new Refusal("jcmd has printed no histogram; see " + log);
        }
        return bytes / (1024.0 * 1024);
    }

    /** A connection with at most one request under way. */
    private static final class Line {
        private final Socket socket;
        private final DataOutputStream out;
        private final DataInputStream in;
        private RequestHeader header = new RequestHeader(ApiKeys.PRODUCE, (short) 9, "held", 0);

        Line(Socket socket) throws IOException {
            this.socket = socket;
            this.out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 1 << 16));
            this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        }

        void send(int number, IntFunction<AbstractRequest> requests) throws IOException {
            AbstractRequest request = requests.apply(number);
            header = new RequestHeader(request.apiKey(), request.version(), "held", number);
            byte[] bytes = Utils.toArray(request.serializeWithHeader(header));
            out.writeInt(bytes.length);
            out.write(bytes);
            out.flush();
        }

        void receive(Deque<Integer> again) throws IOException {
            ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            Set<Errors> errors =
                    AbstractResponse.parseResponse(frame, header).errorCounts().keySet();
            if (errors.stream().anyMatch(EARLY::contains)) {
                again.add(header.correlationId());
            } else if (errors.stream().anyMatch(error -> error != Errors.NONE)) {
                throw new Refusal("request " + header.correlationId() + " was refused with " + errors);
            }
        }
    }
}

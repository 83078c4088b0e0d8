package io.ottla.protocol.api.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.access.Caller;
import io.ottla.actors.partition.AppendReply;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.protocol.api.ClientConnection;
import io.ottla.protocol.api.DataNode;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.TestBroker;
import io.ottla.protocol.api.TestReplica;
import io.ottla.protocol.fetch.SliceRecords;
import io.ottla.protocol.metrics.TrafficMetrics;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.Disk;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A leader of two partitions, and the fetch requests of its follower. */
abstract class ReplicaFetchesFixture {
    static final int FOLLOWER = 2;

    @TempDir
    Path folder;

    final TestBroker cluster = TestBroker.start().withOrders(List.of(1, 2), List.of(1, 2));
    final ReplicaFetches fetches = new ReplicaFetches(cluster.broker(), new TrafficMetrics());
    private final Connection connection = new Connection();
    final List<PartitionHandle> partitions = new ArrayList<>();
    private LogDirectory directory;

    @BeforeEach
    void open() {
        directory = LogDirectory.open(Disk.real(), folder, LogDirectoryOptions.DEFAULT);
        for (int partition = 0; partition < 2; partition++) {
            TopicIdPartition id = new TopicIdPartition(TestBroker.ORDERS_ID, partition, "orders");
            PartitionHandle handle = TestReplica.leading(TestBroker.SYSTEM, directory, id);
            partitions.add(handle);
            cluster.partitions.add(handle);
        }
    }

    @AfterEach
    void close() {
        partitions.forEach(handle -> {
            CompletableFuture<Boolean> closed = new CompletableFuture<>();
            handle.tell(new Partition.Close(closed::complete));
            closed.join();
        });
        directory.close();
    }

    void append(int partition) {
        append(partition, "value");
    }

    void append(int partition, String value) {
        CompletableFuture<AppendReply> answer = new CompletableFuture<>();
        partitions
                .get(partition)
                .tell(new Partition.Append(
                        DataNode.batch(value), (short) 1, AppendOrigin.CLIENT, -1, answer::complete));
        assertThat(answer.join()).isInstanceOf(AppendReply.Accepted.class);
    }

    /** A request that opens a session: partitions and offsets in turn. */
    static FetchRequestData full(int... partitionsAndOffsets) {
        FetchRequestData request = request(0, 0);
        for (int i = 0; i < partitionsAndOffsets.length; i += 2) {
            naming(request, partitionsAndOffsets[i], partitionsAndOffsets[i + 1]);
        }
        return request;
    }

    static FetchRequestData next(FetchResponseData last, int epoch) {
        return request(last.sessionId(), epoch);
    }

    static FetchRequestData request(int session, int epoch) {
        return new FetchRequestData()
                .setReplicaState(new FetchRequestData.ReplicaState()
                        .setReplicaId(FOLLOWER)
                        .setReplicaEpoch(4))
                .setMinBytes(1)
                .setMaxBytes(1_000_000)
                .setSessionId(session)
                .setSessionEpoch(epoch);
    }

    static FetchRequestData naming(FetchRequestData request, int partition, long offset) {
        if (request.topics().isEmpty()) {
            request.topics().add(new FetchRequestData.FetchTopic().setTopicId(TestBroker.ORDERS_ID));
        }
        request.topics()
                .get(0)
                .partitions()
                .add(new FetchRequestData.FetchPartition()
                        .setPartition(partition)
                        .setCurrentLeaderEpoch(0)
                        .setFetchOffset(offset)
                        .setLastFetchedEpoch(-1)
                        .setLogStartOffset(0)
                        .setPartitionMaxBytes(100_000));
        return request;
    }

    /** The client id of the following requests. */
    String clientId = "follower";

    FetchResponseData ask(FetchRequestData request) {
        FetchResponseData response = send(request.setMaxWaitMs(0)).join();
        SliceRecords.releaseAll(response);
        return response;
    }

    CompletableFuture<FetchResponseData> send(FetchRequestData request) {
        CompletableFuture<FetchResponseData> answer = new CompletableFuture<>();
        fetches.handle(new RequestContext((short) 18, clientId, caller(), connection), request, answer::complete);
        return answer;
    }

    static Caller caller() {
        return new Caller(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress(), "PLAINTEXT");
    }

    static FetchResponseData.PartitionData partition(FetchResponseData response, int partition) {
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(data -> data.partitionIndex() == partition)
                .findFirst()
                .orElseThrow();
    }

    static int bytesOf(FetchResponseData response, int partition) {
        return partition(response, partition).records().sizeInBytes();
    }

    /** A connection whose event loop is whoever calls, one at a time, and whose timers never ring. */
    private static final class Connection implements ClientConnection {
        @Override
        public String id() {
            return "connection";
        }

        @Override
        public Executor eventLoop() {
            return this::runAlone;
        }

        private synchronized void runAlone(Runnable task) {
            task.run();
        }

        @Override
        public Cancellable schedule(Runnable task, long delayMs) {
            return () -> {};
        }

        @Override
        public void closeAfterReplies() {}
    }
}

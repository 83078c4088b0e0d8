package io.ottla.multinode.harness;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * What one node says of the cluster. A client would go on to other nodes with its second question; this asks the one alone.
 *
 * @param brokers the ids of the brokers that are alive for it
 * @param topics the topics that it knows
 * @param partitions the partitions of these topics
 */
public record NodeView(Set<Integer> brokers, Set<String> topics, Map<TopicPartition, Replicas> partitions) {
    private static final short VERSION = 12;
    private static final int ANSWER_WITHIN_MS = 20_000;

    public NodeView {
        brokers = Set.copyOf(brokers);
        topics = Set.copyOf(topics);
        partitions = Map.copyOf(partitions);
    }

    /**
     * The node ids of a partition's replicas.
     *
     * @param leader -1 if it has none
     * @param epoch the leader's epoch
     * @param assigned all of them
     * @param inSync those in the ISR
     */
    public record Replicas(int leader, int epoch, Set<Integer> assigned, Set<Integer> inSync) {}

    /** The leader of a partition; -1 if it has none or is unknown. */
    public int leader(TopicPartition partition) {
        Replicas replicas = partitions.get(partition);
        return replicas == null ? -1 : replicas.leader();
    }

    /** The partitions with a replica on a node, by name. */
    public List<TopicPartition> partitionsOn(int node) {
        return partitions.keySet().stream()
                .filter(partition -> partitions.get(partition).assigned().contains(node))
                .sorted(Comparator.comparing(TopicPartition::toString))
                .toList();
    }

    /** Asks the node at {@code host:port}. */
    public static NodeView of(String address) {
        MetadataRequest everything = new MetadataRequest(new MetadataRequestData().setTopics(null), VERSION);
        MetadataResponse response = (MetadataResponse) ask(address, everything);
        return new NodeView(
                response.data().brokers().stream()
                        .map(broker -> broker.nodeId())
                        .collect(Collectors.toSet()),
                response.data().topics().stream().map(topic -> topic.name()).collect(Collectors.toSet()),
                partitions(response));
    }

    /** What comes of a request that this node must pass on to the controller, and that changes nothing. */
    public static Set<Errors> askController(String address) {
        CreateTopicsRequestData trial =
                new CreateTopicsRequestData().setValidateOnly(true).setTimeoutMs(ANSWER_WITHIN_MS / 4);
        trial.topics()
                .add(new CreatableTopic().setName("trial").setNumPartitions(1).setReplicationFactor((short) 1));
        return ask(address, new CreateTopicsRequest(trial, (short) 5))
                .errorCounts()
                .keySet();
    }

    private static AbstractResponse ask(String address, AbstractRequest request) {
        int colon = address.lastIndexOf(':');
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "view", 1);
        ByteBuffer body = request.serializeWithHeader(header);
        try (Socket socket = TlsPorts.unconnectedSocket(address)) {
            socket.setSoTimeout(ANSWER_WITHIN_MS);
            socket.connect(
                    new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
                    ANSWER_WITHIN_MS);
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(4 + body.remaining())
                            .putInt(body.remaining())
                            .put(body)
                            .array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] answer = new byte[in.readInt()];
            in.readFully(answer);
            return AbstractResponse.parseResponse(ByteBuffer.wrap(answer), header);
        } catch (IOException e) {
            throw new UncheckedIOException("no answer from " + address, e);
        }
    }

    private static Map<TopicPartition, Replicas> partitions(MetadataResponse response) {
        Map<TopicPartition, Replicas> partitions = new HashMap<>();
        for (var topic : response.data().topics()) {
            for (var partition : topic.partitions()) {
                partitions.put(
                        new TopicPartition(topic.name(), partition.partitionIndex()),
                        new Replicas(
                                partition.leaderId(),
                                partition.leaderEpoch(),
                                Set.copyOf(partition.replicaNodes()),
                                Set.copyOf(partition.isrNodes())));
            }
        }
        return partitions;
    }
}

package io.ottla.protocol.api.topic;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.protocol.api.ClientConnection;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.TopicNames;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;

/** The topics of a Metadata response, each with its error or its partitions. */
final class MetadataTopics {
    private static final int FIRST_WITH_LISTENER_NOT_FOUND = 6;

    private final ClusterView cluster;
    private final ClientConnection connection;
    private final Map<String, Errors> absences;
    private final boolean withOperations;
    private final boolean hideMissingReplicas;
    private final boolean knowsListenerNotFound;

    /**
     * Describes the topics of one request.
     *
     * @param absences why topics that were to be created are not there
     */
    MetadataTopics(
            ClusterView cluster, MetadataRequestData request, RequestContext context, Map<String, Errors> absences) {
        short version = context.version();
        this.connection = context.connection();
        this.cluster = cluster;
        this.absences = absences;
        this.withOperations = request.includeTopicAuthorizedOperations();
        // Clients of version 0 expect replicas that cannot be reached as an error; later ones expect to see them
        // listed.
        this.hideMissingReplicas = version == 0;
        this.knowsListenerNotFound = version >= FIRST_WITH_LISTENER_NOT_FOUND;
    }

    /** Every topic that the caller may see, by name. */
    Stream<MetadataResponseTopic> all() {
        return cluster.image().topics().all().stream()
                .filter(topic -> cluster.listsTopic(topic.name()))
                .sorted(Comparator.comparing(TopicImage::name))
                .map(this::described);
    }

    /** The topic that was asked for. Its name is not disclosed to a caller who knows but its id. */
    MetadataResponseTopic wanted(MetadataRequestTopic topic) {
        return topic.topicId().equals(Uuid.ZERO_UUID) ? byName(topic.name()) : byId(topic.topicId());
    }

    private MetadataResponseTopic byId(Uuid id) {
        Optional<TopicImage> topic = cluster.image().topics().topic(id);
        if (topic.isEmpty()) {
            return refused(id, Errors.UNKNOWN_TOPIC_ID);
        }
        return cluster.showsTopic(topic.get().name())
                ? described(topic.get())
                : refused(id, Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    private MetadataResponseTopic byName(String name) {
        if (!cluster.showsTopic(name)) {
            return refused(name, Errors.TOPIC_AUTHORIZATION_FAILED);
        }
        return cluster.image().topics().topic(name).map(this::described).orElseGet(() -> absent(name));
    }

    private MetadataResponseTopic absent(String name) {
        Errors error = absences.getOrDefault(name, TopicNames.absence(name));
        MetadataResponseTopic result = refused(name, error);
        boolean tell = withOperations && error != Errors.TOPIC_AUTHORIZATION_FAILED;
        return tell ? result.setTopicAuthorizedOperations(cluster.topicOperations(name)) : result;
    }

    private MetadataResponseTopic described(TopicImage topic) {
        MetadataResponseTopic result = new MetadataResponseTopic()
                .setErrorCode(Errors.NONE.code())
                .setName(topic.name())
                .setTopicId(topic.id())
                .setIsInternal(Topic.isInternal(topic.name()))
                .setPartitions(topic.partitions().stream()
                        .map(one -> partition(topic.name(), one))
                        .toList());
        if (withOperations) {
            result.setTopicAuthorizedOperations(cluster.topicOperations(topic.name()));
        }
        return result;
    }

    /** A topic asked for by name that cannot be described. */
    static MetadataResponseTopic refused(String name, Errors error) {
        return new MetadataResponseTopic()
                .setErrorCode(error.code())
                .setName(name)
                .setTopicId(Uuid.ZERO_UUID)
                .setIsInternal(error != Errors.TOPIC_AUTHORIZATION_FAILED && Topic.isInternal(name))
                .setPartitions(List.of());
    }

    private static MetadataResponseTopic refused(Uuid id, Errors error) {
        return new MetadataResponseTopic()
                .setErrorCode(error.code())
                .setName(null)
                .setTopicId(id)
                .setPartitions(List.of());
    }

    private MetadataResponsePartition partition(String topic, PartitionImage partition) {
        PartitionState state = new PartitionState(cluster, topic, partition);
        List<Integer> replicas = listed(state, partition.replicas());
        List<Integer> isr = listed(state, partition.isr());
        boolean missing = replicas.size() < partition.replicas().size()
                || isr.size() < partition.isr().size();
        Errors error = state.error() == Errors.NONE && missing ? Errors.REPLICA_NOT_AVAILABLE : state.error();
        if (knowsListenerNotFound && state.leaderLacksListener()) {
            error = Errors.LISTENER_NOT_FOUND;
        }
        MetadataResponsePartition told = new MetadataResponsePartition()
                .setErrorCode(error.code())
                .setPartitionIndex(partition.partition())
                .setLeaderId(state.leader())
                .setLeaderEpoch(partition.leaderEpoch())
                .setReplicaNodes(replicas)
                .setIsrNodes(isr)
                .setOfflineReplicas(state.offlineReplicas());
        return mayKnowLaterEpoch(topic, partition)
                ? told.setErrorCode(Errors.LEADER_NOT_AVAILABLE.code())
                        .setLeaderId(PartitionImage.NO_LEADER)
                        .setLeaderEpoch(RecordBatch.NO_PARTITION_LEADER_EPOCH)
                : told;
    }

    /**
     * Whether the client may have heard of an election of this node that the node has missed (safety rule M12). It would ignore an answer
     * with an older epoch, and keep asking here.
     */
    private boolean mayKnowLaterEpoch(String topic, PartitionImage partition) {
        return cluster.broker().partitions().isolatedLeaders() > 0
                && connection.hasAskedWrongLeader(new TopicPartition(topic, partition.partition()));
    }

    private List<Integer> listed(PartitionState state, List<Integer> brokers) {
        return hideMissingReplicas ? state.living(brokers) : brokers;
    }
}

package io.ottla.protocol.api.transaction;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.transaction.state.StoredTransaction;
import io.ottla.coordinators.transaction.state.TransactionCommand;
import io.ottla.coordinators.transaction.state.TransactionDescription;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.Countdown;
import io.ottla.protocol.api.RequestContext;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeTransactions (KIP-664): the state of transactional ids, with the partitions that the caller is authorized to
 * see.
 */
final class DescribeTransactionsHandler
        implements ApiHandler<DescribeTransactionsRequestData, DescribeTransactionsResponseData> {
    private final Broker broker;

    DescribeTransactionsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.DESCRIBE_TRANSACTIONS, 0, 0);
    }

    @Override
    public void handle(
            RequestContext context,
            DescribeTransactionsRequestData request,
            Reply<DescribeTransactionsResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        DescribeTransactionsResponseData response = new DescribeTransactionsResponseData();
        Countdown missing = new Countdown(request.transactionalIds().size(), () -> reply.complete(response));
        for (String id : request.transactionalIds()) {
            TransactionState state = new TransactionState().setTransactionalId(id);
            response.transactionStates().add(state);
            Reply<TransactionDescription> described = description -> {
                fill(cluster, state, description);
                missing.came();
            };
            if (cluster.allows(Operation.DESCRIBE, Resource.transactionalId(id))) {
                broker.transactions().tell(new TransactionCommand.Describe(id, described));
            } else {
                described.complete(TransactionDescription.failed(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
            }
        }
    }

    private static void fill(ClusterView cluster, TransactionState state, TransactionDescription description) {
        state.setErrorCode(description.error().code());
        description.transaction().ifPresent(transaction -> fill(cluster, state, transaction));
    }

    private static void fill(ClusterView cluster, TransactionState state, StoredTransaction transaction) {
        state.setTransactionState(transaction.phase().label())
                .setTransactionTimeoutMs(transaction.timeoutMs())
                .setTransactionStartTimeMs(transaction.startMs())
                .setProducerId(transaction.producerId())
                .setProducerEpoch(transaction.epoch());
        Map<String, TopicData> topics = new TreeMap<>();
        for (TopicPartition partition : transaction.partitions()) {
            if (cluster.listsTopic(partition.topic())) {
                topics.computeIfAbsent(
                                partition.topic(),
                                name -> new TopicData().setTopic(name).setPartitions(new ArrayList<>()))
                        .partitions()
                        .add(partition.partition());
            }
        }
        topics.values().forEach(state.topics()::add);
    }
}

package io.ottla.protocol.api;

import io.ottla.protocol.Broker;
import io.ottla.protocol.api.group.GroupHandlers;
import io.ottla.protocol.api.records.DataHandlers;
import io.ottla.protocol.api.topic.TopicHandlers;
import io.ottla.protocol.api.transaction.TransactionHandlers;
import java.util.List;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Single handlers, for the tests of other packages. */
public final class Handlers {
    private Handlers() {}

    public static ApiHandler<ProduceRequestData, ProduceResponseData> produce(Broker broker) {
        return find(DataHandlers.create(broker), ApiKeys.PRODUCE);
    }

    public static ApiHandler<InitProducerIdRequestData, InitProducerIdResponseData> initProducerId(Broker broker) {
        return find(DataHandlers.create(broker), ApiKeys.INIT_PRODUCER_ID);
    }

    public static ApiHandler<OffsetFetchRequestData, OffsetFetchResponseData> offsetFetch(Broker broker) {
        return find(GroupHandlers.create(broker), ApiKeys.OFFSET_FETCH);
    }

    public static ApiHandler<OffsetCommitRequestData, OffsetCommitResponseData> offsetCommit(Broker broker) {
        return find(GroupHandlers.create(broker), ApiKeys.OFFSET_COMMIT);
    }

    public static ApiHandler<ListTransactionsRequestData, ListTransactionsResponseData> listTransactions(
            Broker broker) {
        return find(TransactionHandlers.create(broker), ApiKeys.LIST_TRANSACTIONS);
    }

    public static ApiHandler<DeleteTopicsRequestData, DeleteTopicsResponseData> deleteTopics(Broker broker) {
        return find(TopicHandlers.create(broker, ContractSchemas.NONE), ApiKeys.DELETE_TOPICS);
    }

    @SuppressWarnings("unchecked") // The API determines both types.
    private static <Q extends ApiMessage, S extends ApiMessage> ApiHandler<Q, S> find(
            List<ApiHandler<?, ?>> handlers, ApiKeys api) {
        return (ApiHandler<Q, S>) ApiHandlers.of(handlers).find(api).orElseThrow();
    }
}

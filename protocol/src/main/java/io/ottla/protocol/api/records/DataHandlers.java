package io.ottla.protocol.api.records;

import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.metrics.TrafficMetrics;
import java.util.List;

/** The handlers of the APIs that write and read records. */
public final class DataHandlers {
    private DataHandlers() {}

    /** The handlers for this broker, with counters of their own. */
    public static List<ApiHandler<?, ?>> create(Broker broker) {
        return create(broker, new TrafficMetrics());
    }

    /** The handlers for this broker; what they write and read is counted in {@code traffic}. */
    public static List<ApiHandler<?, ?>> create(Broker broker, TrafficMetrics traffic) {
        return create(broker, traffic, Contracts.NONE);
    }

    /** Like {@link #create(Broker, TrafficMetrics)}, but for a broker that checks data contracts. */
    public static List<ApiHandler<?, ?>> create(Broker broker, TrafficMetrics traffic, Contracts contracts) {
        traffic.retainTopics(
                topic -> broker.metadata().image().topics().topic(topic).isPresent());
        return List.of(
                new ProduceHandler(broker, traffic, contracts),
                new FetchHandler(broker, traffic),
                new ListOffsetsHandler(broker),
                new OffsetForLeaderEpochHandler(broker),
                new InitProducerIdHandler(broker),
                new DeleteRecordsHandler(broker),
                new DescribeProducersHandler(broker));
    }
}

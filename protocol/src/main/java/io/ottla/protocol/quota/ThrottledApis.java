package io.ottla.protocol.quota;

import io.ottla.protocol.api.RequestContext;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.requests.FetchRequest;

/** What differs between Kafka's APIs when they are throttled. */
final class ThrottledApis {
    /** The fixed fields of a request header. */
    private static final int HEADER_BYTES = 10;

    private ThrottledApis() {}

    /** Client quotas never delay replication, transaction markers or the states of share partitions. */
    static boolean isBetweenBrokers(ApiMessage request) {
        return (request instanceof FetchRequestData fetch
                        && FetchRequest.isValidBrokerId(FetchRequest.replicaId(fetch)))
                || (request instanceof OffsetForLeaderEpochRequestData epochs && epochs.replicaId() >= 0)
                || request instanceof WriteTxnMarkersRequestData
                || request instanceof ReadShareGroupStateRequestData
                || request instanceof WriteShareGroupStateRequestData;
    }

    /** Whether a version knows THROTTLING_QUOTA_EXCEEDED. Older ones are executed and then delayed. */
    static boolean refusesMutations(ApiKeys api, short version) {
        return switch (api) {
            case CREATE_TOPICS -> version >= 6;
            case DELETE_TOPICS -> version >= 5;
            case CREATE_PARTITIONS -> version >= 3;
            default -> false;
        };
    }

    /** The size of a Produce request with its header. */
    static int size(ProduceRequestData request, RequestContext context) {
        return HEADER_BYTES
                + context.clientId().length()
                + request.size(new ObjectSerializationCache(), context.version());
    }

    /** Sets {@code throttle_time_ms} if the version has it. The message classes share no interface for this field. */
    static void setThrottleTime(ApiMessage response, short version, int throttleMs) {
        if (ApiKeys.forId(response.apiKey())
                        .messageType
                        .responseSchemas()[version]
                        .get("throttle_time_ms")
                == null) {
            return;
        }
        try {
            response.getClass().getMethod("setThrottleTimeMs", int.class).invoke(response, throttleMs);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot set the throttle time of " + response.getClass(), e);
        }
    }
}

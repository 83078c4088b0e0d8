package io.ottla.http.rest.v3;

import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.stream.RecordStreams;
import io.ottla.web.endpoint.Endpoint;
import java.util.List;
import java.util.Optional;

/** Reading: the records of a topic as they come, for as long as the client listens. */
record ReadEndpoints(ClusterAccess cluster, RecordStreams streams, SchemaFormats schemas) {
    private static final String TOPIC = "/v3/clusters/{cluster_id}/topics/{topic_name}";
    private static final String[] QUERY = {
        "from",
        "offset",
        "timestamp",
        "offsets",
        "last_event_id",
        "partition",
        "key",
        "key_format",
        "value_format",
        "isolation_level",
        "live",
        "limit"
    };

    List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get(
                                TOPIC + "/records",
                                "The records of a topic as a stream",
                                cluster.in((call, links) -> streams.answer(call, schemas, Optional.empty())))
                        .asking(QUERY)
                        .answering("KafkaRecordStream"),
                Endpoint.get(
                                TOPIC + "/partitions/{partition_id}/records",
                                "The records of a partition as a stream",
                                cluster.in((call, links) ->
                                        streams.answer(call, schemas, Optional.of(call.number("partition_id")))))
                        .asking(QUERY)
                        .answering("KafkaRecordStream"));
    }
}

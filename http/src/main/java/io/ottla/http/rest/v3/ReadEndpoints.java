package io.ottla.http.rest.v3;

import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.search.NewestRecords;
import io.ottla.http.rest.stream.RecordStreams;
import io.ottla.web.endpoint.Endpoint;
import java.util.List;
import java.util.Optional;

/** Reading: the records of a topic as they come, and the newest one of a key. */
record ReadEndpoints(ClusterAccess cluster, RecordStreams streams, NewestRecords newest, SchemaFormats schemas) {
    private static final String TOPIC = "/v3/clusters/{cluster_id}/topics/{topic_name}";
    private static final String[] QUERY = RecordStreams.QUERY.toArray(String[]::new);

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
                        .answering("KafkaRecordStream"),
                Endpoint.get(
                                TOPIC + "/records:newest",
                                "The newest record of a key",
                                cluster.in((call, links) -> newest.answer(call, schemas)))
                        .asking(NewestRecords.QUERY.toArray(String[]::new))
                        .answering("KafkaRecord"));
    }
}

package io.ottla.http.rest.v3;

import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.kafka.KafkaClients;
import io.ottla.http.rest.kafka.RecordSender;
import io.ottla.http.rest.member.MemberService;
import io.ottla.http.rest.queue.Acknowledgements;
import io.ottla.http.rest.queue.QueueStreams;
import io.ottla.http.rest.queue.Queues;
import io.ottla.http.rest.search.NewestRecords;
import io.ottla.http.rest.stream.RecordStreams;
import io.ottla.web.endpoint.Endpoint;
import java.util.List;
import java.util.stream.Stream;

/** All endpoints of version 3. */
public final class V3Endpoints {
    private V3Endpoints() {}

    /** The endpoints. */
    public static List<Endpoint> of(
            KafkaClients kafka,
            RecordSender sender,
            ProduceThrottle throttle,
            RecordStreams streams,
            NewestRecords newest,
            MemberService members,
            Queues queues,
            Acknowledgements acknowledgements,
            QueueStreams queueStreams,
            SchemaFormats schemas) {
        ClusterAccess cluster = new ClusterAccess(kafka);
        TopicEndpoints topics = new TopicEndpoints(cluster);
        GroupAccess groups = new GroupAccess(cluster);
        List<Endpoint> all = Stream.of(
                        new ClusterEndpoints(cluster).endpoints(),
                        topics.endpoints(),
                        new ConfigEndpoints(cluster).endpoints(),
                        new PartitionEndpoints(cluster, topics).endpoints(),
                        new ReassignmentEndpoints(cluster, topics).endpoints(),
                        new GroupEndpoints(cluster, groups).endpoints(),
                        new LagEndpoints(cluster, groups).endpoints(),
                        new AclEndpoints(cluster).endpoints(),
                        RecordSender.needingWrite(
                                new ProduceEndpoints(cluster, sender, schemas, kafka.settings(), throttle).endpoints()),
                        new ReadEndpoints(cluster, streams, newest, schemas).endpoints(),
                        new GroupMembers(cluster, members, schemas).endpoints(),
                        new ShareGroupMembers(cluster, members, schemas).endpoints(),
                        new QueueEndpoints(cluster, queues, acknowledgements, queueStreams, schemas).endpoints())
                .flatMap(List::stream)
                .toList();
        return Stream.concat(all.stream(), new TicketEndpoints(cluster).endpointsFor(all))
                .toList();
    }
}

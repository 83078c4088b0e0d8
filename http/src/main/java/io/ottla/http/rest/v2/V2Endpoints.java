package io.ottla.http.rest.v2;

import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.kafka.KafkaClients;
import io.ottla.http.rest.kafka.RecordSender;
import io.ottla.http.rest.member.MemberService;
import io.ottla.web.endpoint.Endpoint;
import java.util.List;
import java.util.stream.Stream;

/** All endpoints of version 2. */
public final class V2Endpoints {
    private V2Endpoints() {}

    /** The endpoints. */
    public static List<Endpoint> of(
            KafkaClients kafka, RecordSender sender, MemberService members, SchemaFormats schemas) {
        return Stream.of(
                        new V2Topics(kafka).endpoints(),
                        RecordSender.needingWrite(new V2Produce(sender, schemas).endpoints()),
                        new V2Consumers(members, new V2Records(schemas)).endpoints())
                .flatMap(List::stream)
                .map(endpoint -> endpoint.refusingAs(V2Types::refusal))
                .toList();
    }
}

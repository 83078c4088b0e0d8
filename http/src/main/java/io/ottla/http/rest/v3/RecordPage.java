package io.ottla.http.rest.v3;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.http.rest.format.ChosenFormats;
import io.ottla.http.rest.format.RecordOutput;
import io.ottla.web.Json;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Records that a member of a group was given, as one document. */
final class RecordPage {
    /** How a list's document ends. */
    private static final ByteString END = ByteString.fromString("]}");

    private RecordPage() {}

    /** The answer. The records are not parsed again, which would fail for one that is nested to the limit. */
    static HttpResponse response(
            String kind, String self, ChosenFormats format, List<ConsumerRecord<byte[], byte[]>> records) {
        return response(Resources.list(kind, self, List.of()), format, records);
    }

    /** The answer, with the records put into this empty list. */
    static HttpResponse response(ObjectNode list, ChosenFormats format, List<ConsumerRecord<byte[], byte[]>> records) {
        byte[] empty = Json.bytes(list);
        ByteString body = ByteString.fromArrayUnsafe(empty)
                .dropRight(END.size())
                .concat(RecordOutput.all(format, records, record -> "", ",").dropRight(1))
                .concat(END);
        return HttpResponse.create().withEntity(HttpEntities.create(ContentTypes.APPLICATION_JSON, body));
    }
}

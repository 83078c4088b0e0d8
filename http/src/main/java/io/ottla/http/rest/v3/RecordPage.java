package io.ottla.http.rest.v3;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.http.rest.format.ChosenFormats;
import io.ottla.http.rest.format.RecordOutput;
import io.ottla.web.Json;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Records that a member of a group was given, as one document. */
final class RecordPage {
    private RecordPage() {}

    /** The document. */
    static ObjectNode of(String self, ChosenFormats format, List<ConsumerRecord<byte[], byte[]>> records) {
        ObjectNode list = Resources.list("KafkaRecord", self, List.of());
        records.forEach(record -> Json.parse(RecordOutput.one(format, record)).ifPresent(list.withArray("data")::add));
        return list;
    }
}

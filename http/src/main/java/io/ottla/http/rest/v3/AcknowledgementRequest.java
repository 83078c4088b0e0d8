package io.ottla.http.rest.v3;

import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.http.rest.member.ShareMember.Place;
import io.ottla.web.Json;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.RequestText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.TopicPartition;

/** Parses a client's acknowledgements of delivered records. */
final class AcknowledgementRequest {
    private static final List<AcknowledgeType> TYPES =
            List.of(AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE, AcknowledgeType.REJECT);

    private AcknowledgementRequest() {}

    /** What became of which record, in the order in which it is said; empty if nothing is said. */
    static Map<Place, AcknowledgeType> parse(ByteString bytes) {
        JsonNode body = bytes.isEmpty()
                ? Json.object()
                : RequestText.json(bytes)
                        .filter(JsonNode::isObject)
                        .orElseThrow(() -> HttpError.of(400, "The request body is not a JSON object"));
        Map<Place, AcknowledgeType> types = new LinkedHashMap<>();
        for (JsonNode entry : Fields.list(body, "acknowledgements")) {
            types.put(place(entry), type(entry, TYPES));
        }
        return types;
    }

    private static Place place(JsonNode entry) {

        TopicPartition partition = new TopicPartition(
                Fields.requiredText(entry, "topic_name"),
                Fields.number(entry, "partition_id").orElseThrow(() -> Fields.missing("partition_id")));
        return new Place(partition, Fields.offset(entry));
    }

    /** The entry's type, which must be one of these. The default is ACCEPT. */
    static AcknowledgeType type(JsonNode entry, List<AcknowledgeType> allowed) {
        String name = Fields.text(entry, "type").orElse("ACCEPT").toUpperCase(Locale.ROOT);
        return allowed.stream()
                .filter(type -> type.name().equals(name))
                .findFirst()
                .orElseThrow(() -> Fields.mustBe(
                        "type",
                        "one of " + allowed.stream().map(AcknowledgeType::name).collect(Collectors.joining(", "))));
    }
}

package io.ottla.multinode.twin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * A broker's response in one version. It is compared field by field, through the JSON converters of kafka-clients, so a field is
 * compared unless it is named here.
 */
record Response<R extends ApiMessage>(ApiMessage request, R data, short version) {
    /** The address and identity of the broker, the wording of errors, and the epoch of an internal partition. */
    private static final Set<String> OWN_FIELDS =
            Set.of("port", "clusterId", "errorMessage", "batchIndexErrorMessage", "coordinatorEpoch");

    private static final Set<String> TIMES =
            Set.of("timestamp", "logAppendTimeMs", "lastTimestamp", "transactionStartTimeMs");

    /** Every error in it, at any depth. */
    Set<Errors> errors() {
        JsonNode json = json();
        return Stream.of("errorCode", "partitionErrorCode")
                .flatMap(field -> json.findValues(field).stream())
                .map(code -> Errors.forCode(code.shortValue()))
                .filter(error -> error != Errors.NONE)
                .collect(Collectors.toSet());
    }

    /** A line for each field. The protocol promises no order of topics, partitions, groups or settings, so arrays are sorted. */
    List<String> lines(Names names, String topic) {
        return lines(json(), "", names, new TopicPartition(topic, -1));
    }

    private static List<String> lines(JsonNode node, String field, Names names, TopicPartition outer) {
        List<String> lines = new ArrayList<>();
        if (node.isObject()) {
            int index = node.path("partitionIndex").asInt(node.path("partition").asInt(outer.partition()));
            TopicPartition partition = new TopicPartition(outer.topic(), index);
            for (Map.Entry<String, JsonNode> entry : node.properties()) {
                if (!OWN_FIELDS.contains(entry.getKey())) {
                    lines(entry.getValue(), entry.getKey(), names, partition)
                            .forEach(line -> lines.add("." + entry.getKey() + line));
                }
            }
        } else if (node.isArray()) {
            List<List<String>> elements = new ArrayList<>();
            node.forEach(element -> elements.add(lines(element, field, names, outer)));
            elements.sort(Comparator.comparing(Object::toString));
            lines.add(" has " + elements.size());
            for (int i = 0; i < elements.size(); i++) {
                for (String line : elements.get(i)) {
                    lines.add("[" + i + "]" + line);
                }
            }
        } else {
            lines.add(" = " + value(node, field, names, outer));
        }
        return lines;
    }

    private static String value(JsonNode node, String field, Names names, TopicPartition partition) {
        return switch (field) {
            case "errorCode", "partitionErrorCode" ->
                Errors.forCode(node.shortValue()).name();
            case "producerId" -> names.ofProducer(node.asLong());
            case "leaderEpoch" -> names.ofEpoch(partition, node.asInt());
            default -> TIMES.contains(field) ? names.ofTime(node.asLong()) : names.ofText(node.asText());
        };
    }

    private JsonNode json() {
        try {
            return (JsonNode) Class.forName(data.getClass().getName() + "JsonConverter")
                    .getMethod("write", data.getClass(), short.class, boolean.class)
                    .invoke(null, data, version, false);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("kafka-clients cannot convert " + data.getClass() + " to JSON", e);
        }
    }
}

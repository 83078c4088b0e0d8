package io.ottla.mirror.link.commands;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.mirror.link.Keeper;
import io.ottla.mirror.link.LinkStalls;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.parts.stall.Stall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The JSON of links in the form of Confluent's REST API v3, with additional fields for states and reasons. */
record LinkDocuments(String baseUri, String clusterId) {
    ObjectNode list(String kind, String path, List<ObjectNode> items) {
        ObjectNode list = resource(kind + "List", path);
        list.withObjectProperty("metadata").putNull("next");
        list.putArray("data").addAll(items);
        return list;
    }

    ObjectNode link(Link link, List<String> topics, Map<String, Stall> stalls) {
        Map<String, String> problems = Notes.PROBLEM.read(link);
        UUID id = UUID.nameUUIDFromBytes((clusterId + "/" + link.sourceId() + "/" + link.name()).getBytes(UTF_8));
        ObjectNode json = resource("KafkaLinkData", "/" + link.name())
                .put("link_name", link.name())
                .put("link_id", id.toString())
                .put("cluster_link_id", new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()).toString())
                .put("source_cluster_id", link.sourceId())
                .put("remote_cluster_id", link.sourceId())
                .put("bootstrap_servers", link.values().get(LinkSettings.BOOTSTRAP))
                .put("link_state", problems.containsKey(Keeper.SYNC) ? "UNAVAILABLE" : "ACTIVE")
                .put("link_error", problems.containsKey(Keeper.SYNC) ? "UNKNOWN" : "NO_ERROR")
                .put("link_error_message", problems.get(Keeper.SYNC))
                .put("finds_topics", link.findsTopics());
        putStall(json, LinkStalls.oldest(stalls));
        Notes.WARNING.read(link).forEach(json.putObject("warnings")::put);
        ArrayNode names = json.putArray("topic_names");
        topics.forEach(names::add);
        ObjectNode reasons = json.putObject("problems");
        problems.forEach(reasons::put);
        return json;
    }

    /** The settings that the operator gave, by name. A secret has no value. */
    Map<String, ObjectNode> configs(Link link) {
        Map<String, ObjectNode> configs = new TreeMap<>();
        Stream.concat(link.values().keySet().stream(), link.secrets().stream())
                .filter(name -> !name.startsWith(Notes.PREFIX))
                .forEach(name -> configs.put(name, config(link, name)));
        return configs;
    }

    private ObjectNode config(Link link, String name) {
        ObjectNode json = resource("KafkaLinkConfigData", "/" + link.name() + "/configs/" + name)
                .put("cluster_id", clusterId)
                .put("link_name", link.name())
                .put("name", name)
                .put("value", link.values().get(name))
                .put("is_default", false)
                .put("is_read_only", name.equals(LinkSettings.SOURCE_ID))
                .put("is_sensitive", link.secrets().contains(name))
                .put("source", "DYNAMIC_CLUSTER_LINK_CONFIG");
        json.putArray("synonyms");
        return json;
    }

    ObjectNode mirror(String link, MirrorStatus status) {
        MirrorTopic topic = status.topic();
        ObjectNode json = resource("KafkaMirrorData", "/" + link + "/mirrors/" + topic.name())
                .put("link_name", link)
                .put("mirror_topic_name", topic.name())
                .put("source_topic_name", topic.name())
                .put("num_partitions", topic.partitions().size())
                .put("mirror_status", status.confluentState())
                .put("state_time_ms", -1)
                .put("state", status.state().name())
                .put("reason", status.reason())
                .put("lag", status.totalLag())
                .put("lag_is_exact", status.isExact())
                .put("source_frozen", status.sourceFrozen().orElse(null));
        putStall(json, status.stall());
        ArrayNode lags = json.putArray("mirror_lags");
        for (TopicPartition partition : status.partitions()) {
            lags.addObject()
                    .put("partition", partition.partition())
                    .put("lag", status.lag(partition))
                    .put("lag_is_exact", status.isExact(partition))
                    .put("last_source_fetch_offset", status.sourceEnd(partition))
                    .put("state", topic.text(partition, "state"))
                    .put("reason", topic.text(partition, "reason"))
                    .put("lost_records", topic.number(partition, "lost.records").orElse(0L))
                    .put("end_offset", topic.number(partition, "end.offset").orElse(-1L))
                    .put("aborted_transactions", topic.text(partition, "aborted"));
        }
        return json;
    }

    private static void putStall(ObjectNode json, Optional<Stall> stall) {
        stall.ifPresentOrElse(
                found -> found.document().forEach(json.putObject("stalled")::put), () -> json.putNull("stalled"));
    }

    ObjectNode results(String link, List<TopicResult> results) {
        String path = "/" + link + "/mirrors";
        return list(
                "AlterMirrorsData",
                path,
                results.stream().map(one -> outcome(path, one)).toList());
    }

    private ObjectNode outcome(String path, TopicResult one) {
        ObjectNode json = resource("AlterMirrorsData", path + "/" + one.topic())
                .put("mirror_topic_name", one.topic())
                .put("message", one.message())
                .put("warning", one.warning().isEmpty() ? null : one.warning())
                .put("messages_truncated", one.truncated());
        json.putArray("mirror_lags");
        return one.refused()
                ? json.put("error_code", 400).put("error_message", one.message())
                : json.putNull("error_code").putNull("error_message");
    }

    private ObjectNode resource(String kind, String path) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("kind", kind);
        json.putObject("metadata").put("self", baseUri + "/kafka/v3/clusters/" + clusterId + "/links" + path);
        return json;
    }
}

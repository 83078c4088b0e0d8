package io.ottla.mirror.link.commands;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The endpoints of links and their settings. */
final class LinkEndpoints {
    static final String LINKS = "/v3/clusters/{cluster_id}/links";
    static final String LINK = LINKS + "/{link_name}";
    private static final String CONFIG = LINK + "/configs/{config_name}";

    private LinkEndpoints() {}

    static List<Endpoint> of(LinkApi api) {
        return List.of(
                Endpoint.get(LINKS, "List links", api.answering(200, LinkEndpoints::list))
                        .answering("LinkList"),
                Endpoint.post(LINKS, "Create a link", api.answering(201, LinkEndpoints::create))
                        .taking("LinkCreation")
                        .answering("MirrorResultList")
                        .with(201)
                        .asking("validate_only", "link_name", "validate_link"),
                Endpoint.get(
                                LINK,
                                "Describe a link",
                                api.answering(200, request -> describe(request, request.linkName())))
                        .answering("Link"),
                Endpoint.delete(
                                LINK,
                                "Delete a link",
                                api.doing(
                                        204,
                                        request -> request.commands()
                                                .delete(
                                                        request.linkName(),
                                                        request.isSet("force"),
                                                        request.isSet("accept_loss"))))
                        .with(204)
                        .asking("validate_only", "force", "accept_loss"),
                Endpoint.get(LINK + "/configs", "List a link's settings", api.answering(200, LinkEndpoints::configs))
                        .answering("LinkSettingList"),
                Endpoint.put(LINK + "/configs:alter", "Change settings", api.doing(204, LinkEndpoints::alter))
                        .taking("LinkChanges")
                        .with(204)
                        .asking("validate_only"),
                Endpoint.get(CONFIG, "Read a setting", api.answering(200, LinkEndpoints::config))
                        .answering("LinkSetting"),
                Endpoint.put(CONFIG, "Change a setting", api.doing(204, LinkEndpoints::set))
                        .taking("LinkValue")
                        .with(204)
                        .asking("validate_only"),
                Endpoint.delete(CONFIG, "Reset a setting", api.doing(204, LinkEndpoints::unset))
                        .with(204)
                        .asking("validate_only"));
    }

    private static JsonNode list(LinkRequest request) {
        return request.documents()
                .list("KafkaLinkData", "", ofEachLink(request, name -> List.of(describe(request, name))));
    }

    static List<ObjectNode> ofEachLink(LinkRequest request, Function<String, List<ObjectNode>> documents) {
        List<ObjectNode> all = new ArrayList<>();
        for (String name : request.commands().target().links().keySet()) {
            try {
                all.addAll(documents.apply(name));
            } catch (UnknownTopicOrPartitionException e) {
                // The link was deleted after it was listed.
            }
        }
        return all;
    }

    private static ObjectNode describe(LinkRequest request, String name) {
        LinkAdmin target = request.commands().target();
        Link link = target.link(name);
        return request.documents()
                .link(link, target.topicsOf(name), request.commands().stalls(link));
    }

    private static JsonNode create(LinkRequest request) {
        String name = request.call()
                .query("link_name")
                .orElseThrow(() -> HttpError.of(400, "The request needs the query parameter link_name"));
        Optional<String> sourceId =
                request.optional("source_cluster_id").or(() -> request.optional("remote_cluster_id"));
        request.checkTrust(name, request.configs().keySet(), request.configs());
        if (LinkRequest.flag(request.call(), "validate_link", true)) {
            return request.documents().results(name, request.commands().create(name, request.configs(), sourceId));
        }
        request.commands()
                .createUnchecked(
                        name,
                        request.configs(),
                        sourceId.orElseThrow(() ->
                                HttpError.of(400, "With validate_link=false the request needs source_cluster_id")));
        return request.documents().results(name, List.of());
    }

    private static JsonNode configs(LinkRequest request) {
        LinkDocuments documents = request.documents();
        return documents.list(
                "KafkaLinkConfigData",
                "/" + request.linkName() + "/configs",
                List.copyOf(documents.configs(request.link()).values()));
    }

    private static JsonNode config(LinkRequest request) {
        return Optional.ofNullable(request.documents().configs(request.link()).get(configName(request)))
                .orElseThrow(() -> HttpError.of(404, "The link does not set " + configName(request)));
    }

    private static void set(LinkRequest request) {
        change(request, Map.of(configName(request), LinkRequest.required(request.body(), "value")), Set.of());
    }

    private static void unset(LinkRequest request) {
        change(request, Map.of(), Set.of(configName(request)));
    }

    private static void alter(LinkRequest request) {
        Map<String, String> set = new HashMap<>();
        Set<String> unset = new HashSet<>();
        for (JsonNode entry : request.array("data")) {
            String name = LinkRequest.required(entry, "name");
            switch (entry.hasNonNull("operation") ? entry.path("operation").asText() : "SET") {
                case "SET" -> set.put(name, LinkRequest.required(entry, "value"));
                case "DELETE" -> unset.add(name);
                default -> throw HttpError.of(400, "The operation of " + name + " must be SET or DELETE");
            }
        }
        if (set.isEmpty() && unset.isEmpty()) {
            throw HttpError.of(400, "The request needs at least one setting in data");
        }
        change(request, set, unset);
    }

    private static void change(LinkRequest request, Map<String, String> set, Set<String> unset) {
        Set<String> changed = new HashSet<>(unset);
        changed.addAll(set.keySet());
        request.checkTrust(request.linkName(), changed, set);
        request.commands().alter(request.linkName(), set, unset);
    }

    private static String configName(LinkRequest request) {
        return request.call().parameter("config_name");
    }
}

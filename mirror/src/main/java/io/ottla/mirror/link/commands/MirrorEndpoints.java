package io.ottla.mirror.link.commands;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.mirror.link.Swap;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.MirrorAction;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The endpoints of the topics of links. */
final class MirrorEndpoints {
    private static final String MIRRORS = LinkEndpoints.LINK + "/mirrors";

    private MirrorEndpoints() {}

    static List<Endpoint> of(LinkApi api) {
        return List.of(
                Endpoint.get(
                                MIRRORS,
                                "List the mirrors of a link, or with - of all",
                                api.answering(200, MirrorEndpoints::list))
                        .answering("MirrorList")
                        .asking("mirror_status"),
                Endpoint.post(MIRRORS, "Mirror a topic", api.doing(201, MirrorEndpoints::create))
                        .taking("MirrorCreation")
                        .with(201)
                        .asking("validate_only"),
                Endpoint.get(
                                MIRRORS + "/{topic_name}",
                                "Describe a mirror",
                                api.answering(200, MirrorEndpoints::describe))
                        .answering("Mirror"),
                Endpoint.post(
                                LinkEndpoints.LINKS + "/-/mirrors:unfreeze",
                                "Make an old source topic writable",
                                api.doing(204, MirrorEndpoints::unfreeze))
                        .taking("MirrorUnfreeze")
                        .with(204)
                        .asking("validate_only"),
                action(api, "pause", request -> commands(request).pause()),
                action(api, "resume", request -> commands(request).resume(request.isSet("accept_loss")))
                        .asking("validate_only", "accept_loss"),
                action(
                                api,
                                "promote",
                                request -> commands(request)
                                        .promote(
                                                request.isSet("skip_groups"),
                                                request.isSet("accept_loss"),
                                                request.millis("cancel_after_ms")))
                        .asking("validate_only", "skip_groups", "accept_loss", "cancel_after_ms"),
                action(api, "failover", request -> commands(request).failover()),
                action(api, "truncate-and-restore", MirrorEndpoints::reverse).asking("validate_only", "confirm"),
                action(
                                api,
                                "reverse-and-start-mirror",
                                request -> commands(request).swap(Swap.Then.START, request.isSet("skip_groups")))
                        .asking("validate_only", "skip_groups"),
                action(
                                api,
                                "reverse-and-pause-mirror",
                                request -> commands(request).swap(Swap.Then.PAUSE, request.isSet("skip_groups")))
                        .asking("validate_only", "skip_groups"));
    }

    private static Endpoint action(LinkApi api, String name, Function<LinkRequest, List<TopicResult>> command) {
        return Endpoint.post(
                        MIRRORS + ":" + name,
                        "Run " + name + " on mirrors",
                        api.answering(
                                200,
                                request -> request.documents().results(request.linkName(), command.apply(request))))
                .taking("MirrorChoice")
                .answering("MirrorResultList")
                .asking("validate_only");
    }

    private static MirrorCommands commands(LinkRequest request) {
        return new MirrorCommands(request.commands(), request.link(), request.choice());
    }

    private static List<TopicResult> reverse(LinkRequest request) {
        return new Reversal(request.commands(), request.clients(), request.link(), request.isSet("confirm"))
                .run(request.choice());
    }

    private static void unfreeze(LinkRequest request) {
        LinkCommands links = request.commands();
        links.target()
                .changeMirror(
                        MirrorAction.UNFREEZE,
                        LinkRequest.required(request.body(), "topic_name"),
                        Map.of(),
                        links.dryRun());
    }

    private static JsonNode list(LinkRequest request) {
        List<ObjectNode> mirrors = request.linkName().equals("-")
                ? LinkEndpoints.ofEachLink(request, link -> statuses(request, link, topic -> true))
                : statuses(request, request.linkName(), topic -> true);
        Optional<String> wanted = request.call().query("mirror_status");
        return request.documents()
                .list(
                        "KafkaMirrorData",
                        "/" + request.linkName() + "/mirrors",
                        mirrors.stream()
                                .filter(mirror -> wanted.map(
                                                mirror.path("mirror_status").asText()::equalsIgnoreCase)
                                        .orElse(true))
                                .toList());
    }

    private static JsonNode describe(LinkRequest request) {
        String topic = request.call().parameter("topic_name");
        return statuses(request, request.linkName(), topic::equals).stream()
                .findFirst()
                .orElseThrow(() -> HttpError.of(404, "Link " + request.linkName() + " has no topic " + topic));
    }

    private static List<ObjectNode> statuses(LinkRequest request, String link, Predicate<String> topics) {
        LinkAdmin target = request.commands().target();
        return request
                .commands()
                .status(
                        target.link(link),
                        target.topicsOf(link).stream().filter(topics).toList())
                .stream()
                .map(status -> request.documents().mirror(link, status))
                .toList();
    }

    private static void create(LinkRequest request) {
        String topic = LinkRequest.required(request.body(), "source_topic_name");
        if (!request.optional("mirror_topic_name").orElse(topic).equals(topic)) {
            throw HttpError.of(400, "A mirror has the name of its source topic: leave out mirror_topic_name");
        }
        Map<String, String> arguments = new HashMap<>();
        request.configs().forEach((name, value) -> arguments.put("config." + name, value));
        request.optional("replication_factor").ifPresent(factor -> arguments.put("replication.factor", factor));
        request.commands().addMirror(request.link(), topic, arguments);
    }
}

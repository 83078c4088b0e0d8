package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.controller.Controller.ConfigResult;
import io.ottla.actors.metadata.LinkAction;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.mirror.LinkSecrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.Errors;

/** Decides the creation, change and deletion of links. Commands for single topics go to {@link MirrorDecisions}. */
final class LinkDecisions {
    private static final int MAX_LINKS = 100;
    private static final int MAX_SETTINGS = 20_000;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,100}");

    private LinkDecisions() {}

    /** Decides a change whose resource is a path of {@link Links}. */
    static Decision<ConfigResult> alter(MetadataImage image, ConfigChange change, TopicDecisions topics) {
        try {
            return new Decision<>(events(image, change, topics), new ConfigResult(change.resource(), Errors.NONE, ""));
        } catch (CommandRejectedException refusal) {
            return new Decision<>(List.of(), new ConfigResult(change.resource(), refusal.error(), refusal.words()));
        }
    }

    private static List<MetadataEvent> events(MetadataImage image, ConfigChange change, TopicDecisions topics) {
        String path = change.resource().name();
        LinkArguments arguments = new LinkArguments(change.values());
        Optional<String> topic = Links.child(Links.MIRRORS, path);
        if (topic.isPresent()) {
            return TierSwitch.withCuts(image, new MirrorDecisions(image, topics, topic.get(), arguments).decide());
        }
        String link = Links.child(Links.LINKS, path)
                .filter(NAME.asMatchPredicate())
                .orElseThrow(() -> LinkArguments.invalid("A link name has 1 to 100 letters, digits, '.', '_' or '-'."));
        return switch (arguments.action(LinkAction.values(), "link")) {
            case CREATE -> create(image, link, arguments);
            case UPDATE -> store(image, link, existing(image, link), arguments);
            case DELETE -> delete(image, link, arguments);
        };
    }

    /** The settings of a link; rejects the command if there is no such link. */
    static Map<String, String> existing(MetadataImage image, String link) {
        Map<String, String> settings = image.config(Links.resource(link));
        if (settings.isEmpty()) {
            throw new CommandRejectedException(
                    Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    "Link '" + link + "' does not exist. See 'ottla mirror link list'.");
        }
        return settings;
    }

    private static List<MetadataEvent> create(MetadataImage image, String link, LinkArguments arguments) {
        Set<String> links = Links.names(image);
        if (links.contains(link)) {
            throw new CommandRejectedException(
                    Errors.TOPIC_ALREADY_EXISTS, "Link '" + link + "' already exists. Choose another name.");
        }
        if (links.size() >= MAX_LINKS) {
            throw LinkArguments.invalid("A cluster has at most " + MAX_LINKS + " links. Delete one first.");
        }
        return store(image, link, Map.of(), arguments);
    }

    private static List<MetadataEvent> store(
            MetadataImage image, String link, Map<String, String> before, LinkArguments arguments) {
        Map<String, String> after = new HashMap<>(before);
        List<MetadataEvent> events = new ArrayList<>();
        arguments.values().forEach((name, given) -> {
            Optional<String> value = given.map(text -> LinkSecrets.underCurrentSecret(image, name, text)
                    .orElseThrow(
                            () -> LinkArguments.invalid("The cluster's secret was replaced meanwhile. Try again.")));
            if (!name.equals(Links.ACTION)
                    && !LinkSecrets.areEqual(image, name, value, Optional.ofNullable(before.get(name)))) {
                value.ifPresentOrElse(text -> after.put(name, text), () -> after.remove(name));
                events.add(new MetadataEvent.ConfigChanged(Links.resource(link), name, value));
            }
        });
        for (String required : List.of(Links.BOOTSTRAP_SERVERS, Links.SOURCE_CLUSTER_ID)) {
            if (after.getOrDefault(required, "").isBlank()) {
                throw LinkArguments.invalid("A link needs '" + required + "'. Give it a value.");
            }
        }
        String source = before.get(Links.SOURCE_CLUSTER_ID);
        if (source != null && !source.equals(after.get(Links.SOURCE_CLUSTER_ID))) {
            throw LinkArguments.invalid("The source cluster of a link cannot change. Create another link.");
        }
        if (after.size() > MAX_SETTINGS) {
            throw LinkArguments.invalid("A link has at most " + MAX_SETTINGS + " settings. Remove some.");
        }
        return events;
    }

    private static List<MetadataEvent> delete(MetadataImage image, String link, LinkArguments arguments) {
        List<MetadataEvent> events = new ArrayList<>();
        for (String name : existing(image, link).keySet()) {
            events.add(new MetadataEvent.ConfigChanged(Links.resource(link), name, Optional.empty()));
        }
        boolean force = arguments.find("force").map(Boolean::parseBoolean).orElse(false);
        for (TopicImage topic : image.topics().all()) {
            if (topic.mirrorState().linked()
                    && topic.mirror().orElseThrow().link().equals(link)) {
                if (!force) {
                    throw LinkArguments.invalid("Link '" + link + "' still mirrors topic '" + topic.name()
                            + "'. Promote, fail over or delete its topics first.");
                }
                events.addAll(new MirrorDraft(topic).failOver());
            }
        }
        return events;
    }
}

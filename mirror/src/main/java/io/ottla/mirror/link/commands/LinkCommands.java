package io.ottla.mirror.link.commands;

import io.ottla.mirror.link.LinkPart;
import io.ottla.mirror.link.LinkSync;
import io.ottla.mirror.link.NodeStalls;
import io.ottla.mirror.link.Promotion;
import io.ottla.mirror.link.SourceCluster;
import io.ottla.mirror.link.TopicSync;
import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAction;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.mirror.link.admin.MirrorAction;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.mirror.link.groups.GroupSync;
import io.ottla.mirror.link.watch.LeftBehind;
import io.ottla.mirror.link.watch.SourceWatch;
import io.ottla.parts.MirrorState;
import io.ottla.parts.PartContext;
import io.ottla.parts.stall.Stall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An operator's commands on links. The target authorizes each before the source is contacted. Blocks. */
record LinkCommands(PartContext node, LinkAdmin target, boolean dryRun) {
    static final Duration STATUS_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration COMPARE_BUDGET = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(LinkCommands.class);

    /** Creates a link and the mirrors of its patterns. A given source id must be the one that answers. */
    List<TopicResult> create(String name, Map<String, String> given, Optional<String> sourceId) {
        Link link = checkedNew(name, given);
        try (SourceCluster cluster = SourceCluster.open(
                link, SourceCluster.connection(() -> node.mirrors().resolve(given)), LinkPart.timeout(node))) {
            String id = sourceId.orElseGet(cluster::id);
            LinkAdmin source = cluster.checked(id);
            if (id.equals(node.clusterId())) {
                throw new InvalidRequestException("the source is this cluster: name the address of another one");
            }
            TopicSync topics = new TopicSync(link, source, target);
            List<String> selected = topics.selected();
            Set<String> returning = source.mirroredFrom(node.clusterId());
            Optional<String> circle =
                    selected.stream().filter(returning::contains).findFirst();
            if (circle.isPresent()) {
                throw new InvalidRequestException("the source mirrors " + circle.get()
                        + " from this cluster: promote the topic there first, or name it in topics.exclude");
            }
            var plan = topics.plan(selected);
            refuseIfNothingIsMirrored(link, selected, topics, source);
            store(link, id, dryRun);
            if (!dryRun) {
                topics.create(plan);
                try {
                    refuseIfNothingIsMirrored(link, selected, topics, source);
                } catch (InvalidRequestException e) {
                    delete(name, true, true);
                    throw e;
                }
                topics.noteBegun();
            }
            return selected.stream()
                    .map(topic -> topics.problems().containsKey(topic)
                            ? TopicResult.refusal(topic, topics.problems().getOrDefault(topic, ""))
                            : TopicResult.done(topic, "mirroring"))
                    .toList();
        }
    }

    /** A link for the way back is refused for all its topics too, but it can reverse those that its source has copied from here. */
    private void refuseIfNothingIsMirrored(Link link, List<String> selected, TopicSync topics, LinkAdmin source) {
        if (!selected.isEmpty()
                && topics.problems().keySet().containsAll(selected)
                && source.copiesOf(target, selected).isEmpty()) {
            throw new InvalidRequestException("link " + link.name()
                    + " is not created, because it would mirror nothing. "
                    + GroupSync.named(selected.stream()
                            .map(topic -> topic + ": " + topics.problems().get(topic))
                            .toList()));
        }
    }

    /** Creates a link without contacting its source. The keeper creates the mirrors. */
    void createUnchecked(String name, Map<String, String> given, String sourceId) {
        store(checkedNew(name, given), sourceId, dryRun);
    }

    private Link checkedNew(String name, Map<String, String> given) {
        if (name.matches("-|\\.{1,2}")) {
            throw new InvalidRequestException("a link cannot be named " + name + ": use letters or digits");
        }
        LinkSettings.checkNames(given.keySet());
        var _ = new LinkSettings(given);
        Link link = new Link(name, given, Set.of());
        store(link, "unknown", true);
        return link;
    }

    private void store(Link link, String sourceId, boolean validateOnly) {
        Map<String, String> values = new HashMap<>(link.values());
        values.put(LinkSettings.SOURCE_ID, sourceId);
        values.putIfAbsent(LinkSettings.ACL_SCOPE, LinkSettings.DEFAULT_ACL_SCOPE);
        target.changeLink(link.name(), LinkAction.CREATE, values, List.of(), validateOnly);
    }

    void alter(String name, Map<String, String> set, Set<String> unset) {
        LinkSettings.checkNames(set.keySet());
        LinkSettings.checkNames(unset);
        var _ = new LinkSettings(set);
        Map<String, String> values = new HashMap<>(set);
        Set<String> removed = new HashSet<>(unset);
        // Without a value, the link would count as one of 0.1.0.
        if (removed.remove(LinkSettings.ACL_SCOPE)) {
            values.put(LinkSettings.ACL_SCOPE, LinkSettings.DEFAULT_ACL_SCOPE);
        }
        target.changeLink(name, LinkAction.UPDATE, values, removed, dryRun);
        if (set.containsKey(LinkSettings.START) && !dryRun) {
            Notes.BEGUN.forget(target, target.link(name), entry -> true);
        }
        if (set.containsKey("topics") && !dryRun) {
            Notes.SEARCH_ENDED.forget(target, target.link(name), entry -> true);
        }
    }

    /** Refuses while a promoted topic lacks records of its source, because nothing would tell of them afterwards. */
    void delete(String name, boolean force, boolean acceptLoss) {
        Map<String, String> arguments = Map.of("force", String.valueOf(force));
        if (!force && !acceptLoss) {
            target.changeLink(name, LinkAction.DELETE, arguments, List.of(), true);
            Link link = target.link(name);
            List<MirrorTopic> promoted = SourceWatch.promoted(
                    link, target.mirrors(target.topicsOf(name)).values());
            LeftBehind found = leftBehind(link, promoted);
            List<String> obstacles = Stream.concat(MirrorTopic.namesOf(promoted).stream(), found.unmirrored().stream())
                    .flatMap(topic -> found.obstacle(topic).map(text -> topic + ": " + text).stream())
                    .toList();
            if (!obstacles.isEmpty()) {
                throw new InvalidRequestException(
                        "link " + name + " is not deleted without --accept-loss. " + GroupSync.named(obstacles));
            }
            found.unknown()
                    .keySet()
                    .forEach(topic -> LOG.warn(
                            "Link {}, {}: {}", name, topic, found.warning(topic).orElseThrow()));
        }
        target.changeLink(name, LinkAction.DELETE, arguments, List.of(), dryRun);
    }

    /** Compares topics that have left the link with their sources now. */
    LeftBehind leftBehind(Link link, Collection<MirrorTopic> former) {
        List<SourceCluster> opened = new ArrayList<>();
        try {
            return watch().compare(
                            link,
                            former,
                            () -> {
                                opened.add(connect(link, LinkPart.timeout(node)));
                                return opened.get(0).watched(link.sourceId());
                            },
                            COMPARE_BUDGET);
        } finally {
            opened.forEach(SourceCluster::close);
        }
    }

    SourceWatch watch() {
        return new SourceWatch(target, LinkPart.timeout(node));
    }

    /** Mirrors one topic, whatever the link's patterns select. */
    void addMirror(Link link, String topic, Map<String, String> arguments) {
        checkMayAlter(link);
        try (SourceCluster cluster = connect(link, LinkPart.timeout(node))) {
            TopicSync topics = new TopicSync(link, cluster.checked(link.sourceId()), target);
            Map<String, String> planned = topics.plan(List.of(topic)).get(topic);
            if (planned == null) {
                throw new InvalidRequestException(
                        "cannot mirror " + topic + ": " + topics.problems().get(topic));
            }
            planned.putAll(arguments);
            target.changeMirror(MirrorAction.CREATE, topic, planned, dryRun);
        }
    }

    void checkMayAlter(Link link) {
        target.changeLink(link.name(), LinkAction.UPDATE, Map.of(), List.of(), true);
    }

    /** Compares the ends of both sides. An unreachable source delays the answer by four seconds. */
    List<MirrorStatus> status(Link link, Collection<String> topics) {
        return status(link, topics, STATUS_TIMEOUT);
    }

    List<MirrorStatus> status(Link link, Collection<String> topics, Duration timeout) {
        Collection<MirrorTopic> mirrors = target.mirrors(topics).values();
        List<MirrorTopic> linked =
                mirrors.stream().filter(MirrorTopic::isLinked).toList();
        Map<TopicPartition, Long> copied = target.allEnds(MirrorTopic.namesOf(linked));
        Map<TopicPartition, Long> written = new HashMap<>();
        Map<String, String> problems = Notes.PROBLEM.read(link);
        if (!linked.isEmpty()) {
            try (SourceCluster cluster = connect(link, timeout)) {
                written.putAll(cluster.checked(link.sourceId())
                        .endsOfOriginals(
                                linked, mirror -> problems.put(LinkSync.TOPIC + mirror.name(), MirrorTopic.RECREATED)));
            } catch (KafkaException e) {
                problems.put(MirrorStatus.SOURCE, Answers.reason(e));
            }
        }
        Set<String> promoting = Promotion.topics(link, Promotion.REQUESTED);
        Map<String, String> frozen = Notes.SOURCE_FROZEN.read(link);
        Map<String, Stall> stalls = stalls(link);
        return mirrors.stream()
                .map(mirror -> new MirrorStatus(
                        mirror,
                        promoting.contains(mirror.name()),
                        Optional.ofNullable(mirror.isLinked() ? null : frozen.get(mirror.name()))
                                .map(Boolean::valueOf),
                        Stream.of(LinkSync.TOPIC, LinkSync.PROMOTE)
                                .flatMap(kind -> Stream.ofNullable(stalls.get(kind + mirror.name())))
                                .filter(stall -> mirror.is(MirrorState.MIRRORING) || mirror.is(MirrorState.CLOSING))
                                .findFirst(),
                        problems,
                        written,
                        copied))
                .toList();
    }

    /** The stalls of a link, by subject. */
    Map<String, Stall> stalls(Link link) {
        return NodeStalls.of(node).shown(link);
    }

    SourceCluster connect(Link link, Duration timeout) {
        return SourceCluster.open(
                link, SourceCluster.connection(() -> node.mirrors().settings(link.name())), timeout);
    }
}

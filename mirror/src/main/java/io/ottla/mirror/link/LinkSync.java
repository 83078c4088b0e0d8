package io.ottla.mirror.link;

import io.ottla.mirror.link.acls.AclSync;
import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.mirror.link.groups.CopiedOffsets;
import io.ottla.mirror.link.groups.GroupSync;
import io.ottla.mirror.link.groups.OffsetWarnings;
import io.ottla.mirror.link.groups.PassedGaps;
import io.ottla.mirror.link.watch.LeftBehind;
import io.ottla.parts.MirrorState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** One round of a keeper. A promote ends in the round that copies its last settings, ACLs and group offsets. */
public final class LinkSync {
    public static final String TOPIC = "topic ";
    public static final String PROMOTE = "promote ";

    /** The subject of the warning about mirrors with a shorter retention. */
    public static final String SHORTER = "retention";

    private static final String MEMORY = "copied offsets";

    private final KeeperClients clients;
    private final LinkAdmin target;
    private final CopiedOffsets copied;
    private final OffsetWarnings offsetWarnings;
    private final GroupSync groups;
    private final Promotion promotion;
    private final AclSync acls = new AclSync();
    private final HiddenTopics hidden = new HiddenTopics();
    private final LinkStalls stalls;
    private final PromotedTopics promoted;
    private final Map<String, String> warnings = new TreeMap<>();

    LinkSync(Link link, KeeperClients clients, LinkStalls stalls, PromotedTopics promoted) {
        this.promoted = promoted;
        this.clients = clients;
        this.stalls = stalls;
        target = clients.target();
        copied = new CopiedOffsets(link.name());
        offsetWarnings = new OffsetWarnings(Notes.WARNING.read(link));
        groups = new GroupSync(target, clients.committer(), clients.all(), copied, offsetWarnings);
        promotion = new Promotion(target);
    }

    /** The warnings of the last whole round, by subject. */
    Map<String, String> warnings() {
        return warnings;
    }

    /** Returns the problems by subject. Throws if a whole cluster fails. */
    Map<String, String> run(Link link, Supplier<LinkAdmin> connect) {
        Map<String, MirrorTopic> mirrors = target.mirrors(target.topicsOf(link.name()));
        Map<String, String> problems = sync(link, mirrors, connect);
        attempt(LeftBehind.UNKNOWN, problems, () -> promoted.review(link, mirrors.values(), problems, warnings));
        return problems;
    }

    private Map<String, String> sync(Link link, Map<String, MirrorTopic> mirrors, Supplier<LinkAdmin> connect) {
        promotion.cancelOverdue(link, System.currentTimeMillis());
        promotion.forgetFinished(link, mirrors);
        Set<String> failedOver = noteFailovers(link, mirrors.values());
        boolean nothingLinked = mirrors.values().stream().noneMatch(MirrorTopic::isLinked);
        if (nothingLinked && !mirrors.isEmpty()) {
            acls.adopt(link, target);
        }
        if (nothingLinked && !link.findsTopics() && !Keeper.hasRequests(link)) {
            // The source may be gone for good, and nothing is copied from it.
            stalls.observe(mirrors.values(), Map.of(), Map.of(), System.currentTimeMillis());
            warnings.clear();
            return new TreeMap<>();
        }
        LinkAdmin source = connectAndCompare(mirrors.values(), connect);
        promotion.undoCancelled(link, source, mirrors.keySet());
        TopicSync topics = new TopicSync(link, source, target);
        Set<String> selected = new HashSet<>(topics.selected());
        Set<String> gone = new HashSet<>(failedOver);
        gone.removeIf(topic -> mirrors.containsKey(topic) || selected.contains(topic));
        Set<String> unmirrored = new TreeSet<>(link.findsTopics() ? selected : Set.of());
        unmirrored.removeIf(
                topic -> mirrors.containsKey(topic) ? mirrors.get(topic).isLinked() : !failedOver.contains(topic));
        if (!unmirrored.isEmpty()) {
            unmirrored.removeAll(source.mirroredFrom(target.clusterId()));
        }
        topics.checkFormer(unmirrored.stream()
                .flatMap(topic -> Stream.ofNullable(mirrors.get(topic)))
                .toList());
        selected.removeIf(topic -> mirrors.containsKey(topic) || failedOver.contains(topic));
        // A new mirror must not inherit the promote of a deleted one whose source is still frozen.
        selected.removeAll(Notes.PROMOTE.read(link).keySet());
        Set<String> names = new HashSet<>(mirrors.keySet());
        if (link.findsTopics()) {
            if (!Collections.disjoint(selected, target.topicNames())) {
                // This cluster has the originals of these, so they are no problem.
                selected.removeAll(topics.copiedFromHere(source.mirroredFrom(target.clusterId())));
            }
            var plan = topics.plan(selected);
            topics.create(plan);
            // The groups' offsets must wait for the new mirrors too (safety rule L16).
            plan.keySet().stream()
                    .filter(topic -> !topics.problems().containsKey(topic))
                    .forEach(names::add);
            topics.noteBegun();
        }

        // Read again: connecting can take long, and a topic that has failed over must keep its settings.
        Collection<MirrorTopic> all = target.mirrors(names).values();
        List<MirrorTopic> active = new ArrayList<>(all);
        active.removeIf(mirror -> !mirror.is(MirrorState.MIRRORING));
        Set<String> unchanged = topics.update(active).keySet();
        active.removeIf(mirror -> !unchanged.contains(mirror.name()));
        topics.checkPaused(
                all.stream().filter(mirror -> mirror.is(MirrorState.PAUSED)).toList());
        Map<String, String> problems = new TreeMap<>();
        attempt("gaps", problems, () -> PassedGaps.skip(source, target, active));
        attempt(MEMORY, problems, () -> copied.load(clients.all(), target, clients.timeout()));
        problems.putAll(copyAclsAndGroups(link, source, all, active, GroupSync.Occasion.ROUND));
        attempt(MEMORY, problems, () -> copied.save(clients::producer, target));
        attempt("acls", problems, () -> {
            acls.disown(link, target, gone);
            Notes.FAILED_OVER.remove(target, link.name(), gone);
        });
        topics.problems().forEach((topic, reason) -> problems.put(TOPIC + topic, reason));
        warnings.clear();
        attempt(
                "history",
                problems,
                () -> History.review(link, source, target, active)
                        .forEach((topic, history) -> warnings.put("history of " + topic, history.effect())));
        if (!topics.shorter().isEmpty()) {
            warnings.put(
                    SHORTER,
                    "the retention of " + GroupSync.named(topics.shorter())
                            + " is shorter here than at the source, so older records are missing here");
        }
        if (!unmirrored.isEmpty()) {
            warnings.put(
                    "not mirrored",
                    GroupSync.named(unmirrored)
                            + " left the link; 'resume --all' mirrors a deleted topic again, and 'reverse' one that has gone back to an Ottla source");
        }
        topics.untiered().forEach((topic, reason) -> warnings.put(TOPIC + topic, reason));
        topics.skipped().ifPresent(text -> warnings.put("topics", text));
        if (link.settings().syncsAcls()) {
            warnings.putAll(acls.warnings());
        }
        attempt(
                HiddenTopics.SUBJECT,
                problems,
                () -> hidden.warning(link, source, System.nanoTime())
                        .ifPresent(text -> warnings.put(HiddenTopics.SUBJECT, text)));
        warnings.putAll(offsetWarnings.endRound(all.stream()
                .filter(mirror -> mirror.isLinked() && link.settings().syncsGroups())
                .map(MirrorTopic::name)
                .collect(Collectors.toSet())));

        Set<String> requested = Promotion.topics(link, Promotion.REQUESTED);
        requested.removeAll(topics.problems().keySet());
        active.removeIf(mirror -> !requested.contains(mirror.name()));
        promotion
                .advance(
                        link,
                        source,
                        all,
                        active,
                        (ready, last) -> copyAclsAndGroups(
                                link, source, all, ready, last ? GroupSync.Occasion.LAST : GroupSync.Occasion.MOVE))
                .forEach((topic, obstacle) -> problems.put(PROMOTE + topic, "waiting for " + obstacle));
        problems.putAll(new Swap(link, source, target).finish(mirrors));
        return problems;
    }

    /** The mirrors are watched for stalls even if the source does not answer. */
    private LinkAdmin connectAndCompare(Collection<MirrorTopic> mirrors, Supplier<LinkAdmin> connect) {
        List<String> active = MirrorTopic.namesOf(mirrors.stream()
                .filter(mirror -> mirror.is(MirrorState.MIRRORING))
                .toList());
        Map<TopicPartition, Long> written = new HashMap<>();
        try {
            LinkAdmin source = connect.get();
            written.putAll(source.allEnds(active));
            return source;
        } finally {
            stalls.observe(mirrors, written, target.allEnds(active), System.currentTimeMillis());
        }
    }

    /** Brings the notes of failed-over topics up to date, and returns the topics that had one before. */
    private Set<String> noteFailovers(Link link, Collection<MirrorTopic> mirrors) {
        Set<String> noted = Notes.FAILED_OVER.read(link).keySet();
        List<String> added = new ArrayList<>();
        List<String> mirroredAgain = new ArrayList<>();
        for (MirrorTopic mirror : mirrors) {
            if (mirror.isLinked() == noted.contains(mirror.name())) {
                (mirror.isLinked() ? mirroredAgain : added).add(mirror.name());
            }
        }
        Notes.FAILED_OVER.put(target, link.name(), added, topic -> "");
        Notes.SEARCH_ENDED.forget(target, link, entry -> !mirroredAgain.isEmpty());
        Notes.FAILED_OVER.remove(target, link.name(), mirroredAgain);
        return noted;
    }

    private Map<String, String> copyAclsAndGroups(
            Link link,
            LinkAdmin source,
            Collection<MirrorTopic> topics,
            List<MirrorTopic> active,
            GroupSync.Occasion occasion) {
        Map<String, String> problems = new TreeMap<>();
        LinkSettings settings = link.settings();
        if (settings.syncsAcls() && !active.isEmpty()) {
            attempt("acls", problems, () -> acls.sync(link, source, target, topics));
        }
        attempt(GroupSync.SUBJECT, problems, () -> groups.sync(source, settings, topics, active, occasion, problems));
        return problems;
    }

    private static void attempt(String subject, Map<String, String> problems, Runnable work) {
        try {
            work.run();
        } catch (KafkaException e) {
            problems.put(subject, Answers.reason(e));
        }
    }
}

package io.ottla.mirror.link;

import io.ottla.parts.MirrorState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** One round of a keeper. A promote ends in the round that copies its last settings, ACLs and group offsets. */
final class LinkSync {
    static final String TOPIC = "topic ";
    static final String PROMOTE = "promote ";

    private final LinkAdmin target;
    private final GroupSync groups;
    private final Promotion promotion;
    private final AclSync acls = new AclSync();

    LinkSync(LinkAdmin target, LinkAdmin committer) {
        this.target = target;
        groups = new GroupSync(target, committer);
        promotion = new Promotion(target);
    }

    /** Returns the problems by subject. Throws if a whole cluster fails. */
    Map<String, String> run(Link link, Supplier<LinkAdmin> connect) {
        Map<String, MirrorTopic> mirrors = target.mirrors(target.topicsOf(link.name()));
        promotion.forgetFinished(link, mirrors);
        Set<String> failedOver = noteFailovers(link, mirrors.values());
        LinkAdmin source = connect.get();
        promotion.undoCancelled(link, source, mirrors.keySet());
        TopicSync topics = new TopicSync(link, source, target);
        Set<String> selected = new HashSet<>(topics.selected());
        Set<String> gone = new HashSet<>(failedOver);
        gone.removeIf(topic -> mirrors.containsKey(topic) || selected.contains(topic));
        selected.removeIf(topic -> mirrors.containsKey(topic) || failedOver.contains(topic));
        // A new mirror must not inherit the promote of a deleted one whose source is still frozen.
        selected.removeAll(Notes.PROMOTE.read(link).keySet());
        topics.create(topics.plan(selected));

        // Read again: connecting can take long, and a topic that has failed over must keep its settings.
        Collection<MirrorTopic> all = target.mirrors(mirrors.keySet()).values();
        List<MirrorTopic> active = new ArrayList<>(all);
        active.removeIf(mirror -> !mirror.is(MirrorState.MIRRORING));
        Set<String> unchanged = topics.update(active).keySet();
        active.removeIf(mirror -> !unchanged.contains(mirror.name()));
        Map<String, String> problems = copyAclsAndGroups(link, source, all, active, false);
        attempt("acls", problems, () -> {
            acls.disown(link, target, gone);
            Notes.FAILED_OVER.remove(target, link.name(), gone);
        });
        topics.problems().forEach((topic, reason) -> problems.put(TOPIC + topic, reason));

        Set<String> requested = Promotion.topics(link, Promotion.REQUESTED);
        requested.removeAll(topics.problems().keySet());
        active.removeIf(mirror -> !requested.contains(mirror.name()));
        promotion
                .advance(link, source, active, (ready, last) -> copyAclsAndGroups(link, source, all, ready, last))
                .forEach((topic, obstacle) -> problems.put(PROMOTE + topic, "waiting for " + obstacle));
        return problems;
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
        Notes.FAILED_OVER.remove(target, link.name(), mirroredAgain);
        return noted;
    }

    private Map<String, String> copyAclsAndGroups(
            Link link, LinkAdmin source, Collection<MirrorTopic> topics, List<MirrorTopic> active, boolean last) {
        Map<String, String> problems = new TreeMap<>();
        LinkSettings settings = link.settings();
        if (settings.syncsAcls() && !active.isEmpty()) {
            attempt("acls", problems, () -> acls.sync(link, source, target, topics));
        }
        // In a diverged or stopped partition, the source's offsets may mean other records.
        List<TopicPartition> copying = active.stream()
                .flatMap(mirror -> mirror.partitions().stream().filter(mirror::isCopying))
                .toList();
        if (settings.syncsGroups() && !copying.isEmpty()) {
            attempt("groups", problems, () -> groups.sync(source, settings, copying, last));
        }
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

package io.ottla.mirror.link.commands;

import io.ottla.mirror.link.HiddenTopics;
import io.ottla.mirror.link.LinkPart;
import io.ottla.mirror.link.Promotion;
import io.ottla.mirror.link.SourceCluster;
import io.ottla.mirror.link.Swap;
import io.ottla.mirror.link.TopicSync;
import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.mirror.link.admin.MirrorAction;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.mirror.link.groups.GroupSync;
import io.ottla.mirror.link.groups.OffsetWarnings;
import io.ottla.mirror.link.watch.LeftBehind;
import io.ottla.parts.MirrorState;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One command of an operator on topics of a link. Each topic is answered by itself. Blocks. */
final class MirrorCommands {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorCommands.class);

    /** A failover does not depend on the source. Its topics become writable meanwhile. */
    private static final Duration FAILOVER_SOURCE_TIMEOUT = Duration.ofSeconds(2);

    private static final String SOURCE_RECREATED =
            "the source topic was recreated, so its records are only in the source: delete it here and run 'resume --all', or exclude it";

    private static final String TWO_REGISTRIES =
            "other topics are still mirrored, and their records have the ids of the source's registry: let no client register schemas there";

    private static final Set<MirrorState> PROMOTABLE =
            Set.of(MirrorState.MIRRORING, MirrorState.ALIGNING, MirrorState.PROMOTING, MirrorState.CLOSING);

    private final LinkCommands links;
    private final LinkAdmin target;
    private final Link link;
    private final boolean all;

    /** The link's topics when the command began. It does not act on a mirror that the keeper creates meanwhile. */
    private final List<String> known;

    /** The chosen topics that are writable already. */
    private final List<MirrorTopic> former;

    private final Map<String, MirrorTopic> mirrors;
    private final Map<String, TopicResult> results = new TreeMap<>();

    /** A pattern selects only topics that have not finished a failover. */
    MirrorCommands(LinkCommands links, Link link, TopicChoice choice) {
        this.links = links;
        this.link = link;
        target = links.target();
        all = choice.isAll();
        known = target.topicsOf(link.name());
        mirrors = target.mirrors(known.stream().filter(choice::includes).toList());
        former = mirrors.values().stream()
                .filter(topic -> topic.is(MirrorState.WRITABLE))
                .toList();
        mirrors.values()
                .removeIf(topic -> choice.names().isEmpty() && !topic.isLinked() && !topic.is(MirrorState.CLOSING));
        for (String name : choice.names()) {
            if (!mirrors.containsKey(name)) {
                results.put(
                        name,
                        TopicResult.refusal(name, "link " + link.name() + " has no such topic: its status lists them"));
            }
        }
    }

    List<TopicResult> pause() {
        for (String name : Promotion.topics(link, Promotion.REQUESTED)) {
            if (mirrors.containsKey(name)) {
                refuse(name, "it is being promoted, and its source would stay read-only: cancel that with resume");
            }
        }
        act(MirrorAction.PAUSE);
        return finish("paused");
    }

    /** Cancels a pending promote first, so that no topic fails over after its resume has succeeded. */
    List<TopicResult> resume(boolean acceptLoss) {
        if (!links.dryRun()) {
            Promotion.cancel(target, link, mirrors.keySet());
        }
        if (all) {
            forget(Notes.SEARCH_ENDED, entry -> true);
            Set<String> existing = target.topicNames();
            forget(Notes.FAILED_OVER, topic -> !existing.contains(topic));
        }
        act(MirrorAction.RESUME);
        if (acceptLoss) {
            refuseWithoutSource();
            act(MirrorAction.ACCEPT);
        }
        return finish("resumed");
    }

    /** Accepting a loss can empty a partition, which must not be the only copy. */
    private void refuseWithoutSource() {
        for (MirrorStatus status : links.status(link, mirrors.keySet(), LinkPart.timeout(links.node()))) {
            if (status.isRecreated()) {
                refuse(status.topic().name(), MirrorTopic.RECREATED);
            } else if (!status.sourceAnswers()) {
                refuse(status.topic().name(), "the source does not answer: accept the loss when it does, or fail over");
            }
        }
    }

    /** Asks the keeper to promote the topics, and then to make their old source follow. */
    List<TopicResult> swap(Swap.Then then, boolean skipGroups) {
        links.checkMayAlter(link);
        try (SourceCluster cluster = links.connect(link, LinkPart.timeout(links.node()))) {
            new Swap(link, cluster.checked(link.sourceId()), target)
                    .check(mirrors.keySet())
                    .forEach((name, refusal) -> refuse(name, "the source refuses: " + Answers.reason(refusal)));
        }
        for (MirrorTopic mirror : List.copyOf(mirrors.values())) {
            if (!mirror.isLinked()) {
                refuse(mirror.name(), "it is no mirror: run truncate-and-restore in the other cluster");
            }
        }
        return promote(skipGroups, false, Optional.empty(), Optional.of(then));
    }

    /**
     * Asks the keeper to promote the topics. With {@code skipGroups} it does not wait for groups that have members here.
     * With a {@code limit} it promotes all of them within that time, or none.
     */
    List<TopicResult> promote(boolean skipGroups, boolean acceptLoss, Optional<Duration> limit) {
        links.checkMayAlter(link);
        reviewFormer(acceptLoss);
        return promote(skipGroups, acceptLoss, limit, Optional.empty());
    }

    /** Answers for the writable topics whose source has more. A pattern names no others. */
    private void reviewFormer(boolean acceptLoss) {
        LeftBehind found = links.leftBehind(link, former);
        if (all && !acceptLoss) {
            found.unmirrored().forEach(name -> refuse(name, found.problem(name).orElseThrow()));
        }
        for (MirrorTopic topic : former) {
            String name = topic.name();
            boolean named = mirrors.remove(name) != null;
            boolean recreated = found.recreated().contains(name)
                    && (named || link.settings().selectsTopic(name));
            Optional<String> obstacle = recreated ? Optional.of(SOURCE_RECREATED) : found.obstacle(name);
            Optional<String> remark = found.warning(name);
            if (obstacle.isPresent() && !acceptLoss) {
                refuse(name, obstacle.get());
                continue;
            }
            if (obstacle.isPresent()) {
                remark = Optional.of("the loss is accepted"
                        + found.loss(name).map(loss -> ": " + loss).orElse(""));
                if (!recreated && !links.dryRun()) {
                    links.watch().accept(link, topic, found);
                }
            }
            if (named || remark.isPresent()) {
                results.put(
                        name,
                        TopicResult.done(
                                        name,
                                        "writable"
                                                + remark.map(text -> "; " + text)
                                                        .orElse(""))
                                .warning(remark.orElse("")));
            }
        }
    }

    private List<TopicResult> promote(
            boolean skipGroups, boolean acceptLoss, Optional<Duration> limit, Optional<Swap.Then> swap) {
        Set<String> cancelled = Promotion.topics(link, Promotion.CANCELLED);
        for (MirrorStatus status : links.status(link, mirrors.keySet(), LinkPart.timeout(links.node()))) {
            String name = status.topic().name();
            if (cancelled.contains(name)) {
                refuse(name, "its last promote is still being cancelled: retry in a moment");
            } else if (status.topic().is(MirrorState.WRITABLE)) {
                mirrors.remove(name);
                results.put(name, TopicResult.done(name, "writable"));
            } else if (!PROMOTABLE.contains(status.state())) {
                refuse(name, "the topic is " + status.state() + ": promote it when it is mirroring, or use failover");
            }
        }
        // A source that does not answer must not hide why every topic is refused.
        if (!mirrors.isEmpty() || results.values().stream().noneMatch(TopicResult::refused)) {
            refuseUnmirrored(LinkPart.timeout(links.node()), acceptLoss, limit.isPresent());
        }
        if (limit.isPresent()) {
            refuseAllIfAny();
        }
        endSearch();
        put(Notes.DEADLINE, limit.map(time -> String.valueOf(System.currentTimeMillis() + time.toMillis())));
        put(Notes.SKIP_GROUPS, skipGroups ? Optional.of("") : Optional.empty());
        // A promote of a topic that is being swapped only changes what it waits for.
        swap.ifPresent(then -> put(Notes.SWAP, Optional.of(then.name())));
        put(Notes.PROMOTE, Optional.of(Promotion.REQUESTED));
        boolean othersStay = mirrors.containsKey(LinkSettings.SCHEMAS)
                && target.mirrors(known).values().stream()
                        .anyMatch(topic -> topic.isLinked() && !mirrors.containsKey(topic.name()));
        Map<String, String> problems = Notes.PROBLEM.read(link);
        Map<String, String> warnings = Notes.WARNING.read(link);
        for (String name : mirrors.keySet()) {
            String concerns = Stream.of(
                            GroupSync.SUBJECT,
                            OffsetWarnings.EARLY,
                            OffsetWarnings.AHEAD + name,
                            OffsetWarnings.BEHIND + name,
                            all ? HiddenTopics.SUBJECT : "")
                    .flatMap(subject -> Stream.ofNullable(warnings.get(subject)))
                    .collect(Collectors.joining("; "));
            String obstacles = Stream.of("acls", GroupSync.SUBJECT, skipGroups ? "" : GroupSync.REFUSED + name)
                    .flatMap(subject -> Stream.ofNullable(problems.get(subject)))
                    .collect(Collectors.joining("; "));
            String message = obstacles.isEmpty() ? "promoting" : "promoting; it may have to wait: " + obstacles;
            String warning = skipGroups ? problems.getOrDefault(GroupSync.REFUSED + name, concerns) : concerns;
            if (othersStay && name.equals(LinkSettings.SCHEMAS)) {
                message += "; " + TWO_REGISTRIES;
                warning = TWO_REGISTRIES + (warning.isEmpty() ? "" : "; " + warning);
            }
            results.put(name, TopicResult.done(name, message).warning(warning));
        }
        return List.copyOf(results.values());
    }

    private void refuseAllIfAny() {
        results.values().stream()
                .filter(TopicResult::refused)
                .findFirst()
                .ifPresent(first -> List.copyOf(mirrors.keySet())
                        .forEach(name -> refuse(name, "it is promoted only together with " + first.topic())));
    }

    /** It does not depend on the source. */
    List<TopicResult> failover() {
        links.checkMayAlter(link);
        FailoverReport report = new FailoverReport(links, link, List.copyOf(mirrors.values()));
        if (!links.dryRun()) {
            report.copyHeldOffsets();
        }
        forget(Notes.SWAP, mirrors::containsKey);
        forget(
                Notes.SOURCE_FROZEN,
                name -> mirrors.containsKey(name) && mirrors.get(name).isLinked());
        act(MirrorAction.FAILOVER);
        try {
            refuseUnmirrored(FAILOVER_SOURCE_TIMEOUT, false, false);
        } catch (KafkaException unanswered) {
            LOG.warn(
                    "link {}: the source does not list its topics, so the failover names none that lacks a mirror: {}",
                    link.name(),
                    Answers.reason(unanswered));
        }
        endSearch();
        if (links.dryRun()) {
            links.status(link, mirrors.keySet())
                    .forEach(status -> results.put(status.topic().name(), report.preview(status)));
        } else {
            mirrors.keySet()
                    .forEach(
                            name -> results.put(
                                    name,
                                    TopicResult.refusal(
                                            name,
                                            "the failover has begun and waits for the topic's replicas: watch the link's status")));
            Notes.FAILED_OVER.put(target, link.name(), mirrors.keySet(), topic -> "");
            report.countPartitions();
            target.awaitState(mirrors.keySet(), MirrorState.WRITABLE)
                    .forEach((name, topic) -> results.put(name, report.writable(topic)));
        }
        return List.copyOf(results.values());
    }

    /** All topics include those that the link selects and has not begun to copy, or whose copy was deleted here. */
    private void refuseUnmirrored(Duration timeout, boolean acceptDeleted, boolean withHidden) {
        if (!all || !link.findsTopics() || Notes.PROBLEM.read(link).containsKey(MirrorStatus.SOURCE)) {
            return;
        }
        try (SourceCluster cluster = links.connect(link, timeout)) {
            LinkAdmin source = cluster.checked(link.sourceId());
            if (withHidden) {
                source.hiddenTopics(link.settings()::selectsTopic).stream()
                        .filter(name -> !known.contains(name))
                        .forEach(
                                name -> refuse(
                                        name,
                                        "the link may not describe it, so its records are only in the source: grant the link's rights there, or exclude it"));
            }
            Set<String> behind = new TreeSet<>(new TopicSync(link, source, target).selected());
            known.forEach(behind::remove);
            Set<String> taken = new TreeSet<>();
            if (!behind.isEmpty()) {
                taken.addAll(target.topicNames());
                target.topicsOf(link.name()).forEach(taken::remove);
            }
            Set<String> left = Notes.FAILED_OVER.read(link).keySet();
            // Clients that have moved may delete their topic and create it again, as the reset of a Streams application
            // does.
            behind.removeIf(name -> left.contains(name) && (acceptDeleted || taken.contains(name)));
            if (!Collections.disjoint(behind, taken)) {
                // This cluster has the originals of these.
                behind.removeAll(source.mirroredFrom(target.clusterId()));
            }
            behind.forEach(
                    name -> refuse(
                            name,
                            taken.contains(name)
                                    ? "this cluster has another topic of that name, so its records are only in the source: exclude it, or delete it here"
                                    : left.contains(name)
                                            ? "it was deleted here, so its records are only in the source: run 'resume --all' to mirror it again, or exclude it"
                                            : "it has no mirror yet, so its records are only in the source: repeat the command when it is mirroring, or exclude it"));
        }
    }

    /** After all topics have left, a new one at the old source must not become a read-only mirror here. */
    private void endSearch() {
        if (all && !links.dryRun() && results.values().stream().noneMatch(TopicResult::refused)) {
            Notes.SEARCH_ENDED.put(target, link.name(), List.of("topics"), entry -> "");
        }
    }

    /** Sets or removes a note of each chosen topic. */
    private void put(Notes notes, Optional<String> text) {
        if (text.isEmpty()) {
            forget(notes, mirrors::containsKey);
        } else if (!links.dryRun()) {
            notes.put(target, link.name(), mirrors.keySet(), topic -> text.get());
        }
    }

    private void forget(Notes notes, Predicate<String> subjects) {
        if (!links.dryRun()) {
            notes.forget(target, link, subjects);
        }
    }

    private void act(MirrorAction action) {
        target.act(action, mirrors.keySet(), links.dryRun())
                .forEach((name, refusal) -> refuse(name, Answers.reason(refusal)));
    }

    private void refuse(String name, String reason) {
        mirrors.remove(name);
        results.put(name, TopicResult.refusal(name, reason));
    }

    private List<TopicResult> finish(String message) {
        mirrors.keySet().forEach(name -> results.put(name, TopicResult.done(name, message)));
        return List.copyOf(results.values());
    }
}

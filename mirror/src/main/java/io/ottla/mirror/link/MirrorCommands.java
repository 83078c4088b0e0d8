package io.ottla.mirror.link;

import io.ottla.parts.MirrorState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One command of an operator on topics of a link. Each topic is answered by itself. Blocks. */
final class MirrorCommands {
    private static final Set<MirrorState> PROMOTABLE =
            Set.of(MirrorState.MIRRORING, MirrorState.ALIGNING, MirrorState.PROMOTING, MirrorState.CLOSING);

    private final LinkCommands links;
    private final LinkAdmin target;
    private final Link link;
    private final Map<String, MirrorTopic> mirrors;
    private final Map<String, TopicResult> results = new TreeMap<>();

    /** A pattern selects only topics that have not finished a failover. */
    MirrorCommands(LinkCommands links, Link link, TopicChoice choice) {
        this.links = links;
        this.link = link;
        target = links.target();
        mirrors = target.mirrors(
                target.topicsOf(link.name()).stream().filter(choice::includes).toList());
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
        Set<String> promoting = Promotion.topics(link, Promotion.REQUESTED);
        promoting.retainAll(mirrors.keySet());
        note(promoting, Promotion.CANCELLED);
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
            if (!status.sourceAnswers()) {
                refuse(status.topic().name(), "the source does not answer: accept the loss when it does, or fail over");
            }
        }
    }

    /** Asks the keeper to promote the topics. */
    List<TopicResult> promote() {
        links.checkMayAlter(link);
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
        note(mirrors.keySet(), Promotion.REQUESTED);
        Map<String, String> problems = Notes.PROBLEM.read(link);
        problems.keySet().retainAll(Set.of("acls", "groups"));
        return finish(
                problems.isEmpty()
                        ? "promoting"
                        : "promoting; it may have to wait: " + String.join("; ", problems.values()));
    }

    /** Only a dry run contacts the source. */
    List<TopicResult> failover() {
        act(MirrorAction.FAILOVER);
        if (links.dryRun()) {
            for (MirrorStatus status : links.status(link, mirrors.keySet())) {
                String loss = "would lose " + (status.isExact() ? "" : "at least ") + status.totalLag() + " offsets";
                results.put(
                        status.topic().name(),
                        TopicResult.done(status.topic().name(), loss + warnings(status.topic())));
            }
        } else {
            mirrors.keySet()
                    .forEach(
                            name -> results.put(
                                    name,
                                    TopicResult.refusal(
                                            name,
                                            "the failover has begun and waits for the topic's replicas: watch the link's status")));
            Notes.FAILED_OVER.put(target, link.name(), mirrors.keySet(), topic -> "");
            target.awaitState(mirrors.keySet(), MirrorState.WRITABLE)
                    .forEach((name, topic) -> results.put(name, TopicResult.done(name, "writable" + warnings(topic))));
        }
        return List.copyOf(results.values());
    }

    private static String warnings(MirrorTopic topic) {
        String aborted = topic.partitions().stream()
                .filter(partition -> !topic.text(partition, "aborted").isEmpty())
                .map(partition -> topic.text(partition, "aborted") + " in " + partition)
                .collect(Collectors.joining(", "));
        return (aborted.isEmpty() ? "" : "; aborted the open transactions (producer:epoch) " + aborted)
                + (topic.name().endsWith("-changelog")
                        ? "; a changelog may not match its input: reset the Streams application"
                        : "");
    }

    private void act(MirrorAction action) {
        target.act(action, mirrors.keySet(), links.dryRun())
                .forEach((name, refusal) -> refuse(name, Answers.reason(refusal)));
    }

    private void note(Set<String> topics, String text) {
        if (!links.dryRun()) {
            Notes.PROMOTE.put(target, link.name(), topics, topic -> text);
        }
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

package io.ottla.mirror.link.commands;

import io.ottla.clients.ClusterClients;
import io.ottla.mirror.link.Keeper;
import io.ottla.mirror.link.LinkSync;
import io.ottla.mirror.link.SourceCluster;
import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.mirror.link.groups.CopiedOffsets;
import io.ottla.mirror.link.groups.GroupSync;
import io.ottla.mirror.link.groups.OffsetWarnings;
import io.ottla.parts.MirrorState;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a failover takes from a source that still answers, and what it tells the operator. Blocks. */
final class FailoverReport {
    /** The failover runs meanwhile, and a dead source delays only its answer. */
    private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(FailoverReport.class);

    private final LinkCommands links;
    private final Link link;
    private final List<MirrorTopic> mirrors;
    private final Map<String, String> problems;
    private final Set<String> withCopiedOffsets = new HashSet<>();
    private String aboutOffsets;

    FailoverReport(LinkCommands links, Link link, List<MirrorTopic> mirrors) {
        this.links = links;
        this.link = link;
        this.mirrors = mirrors;
        problems = Notes.PROBLEM.read(link);
        Notes.WARNING.read(link).forEach(problems::putIfAbsent);
        aboutOffsets = problems.containsKey(GroupSync.HELD) ? GroupSync.HELD_EFFECT : "";
    }

    /** Copies the offsets that wait for other partitions, because their groups move now. */
    void copyHeldOffsets() {
        if (aboutOffsets.isEmpty() || sourceIsLost()) {
            return;
        }
        ClusterClients clients = links.node().clients();
        try (SourceCluster cluster = links.connect(link, LinkCommands.STATUS_TIMEOUT);
                Admin reader = clients.admin("ottla-link-failover", LinkCommands.STATUS_TIMEOUT);
                Admin committer = clients.admin(GroupSync.CLIENT_ID, LinkCommands.STATUS_TIMEOUT)) {
            LinkAdmin target = new LinkAdmin(reader);
            CopiedOffsets copied = new CopiedOffsets(link.name());
            copied.load(clients, target, LinkCommands.STATUS_TIMEOUT);
            new GroupSync(target, new LinkAdmin(committer), clients, copied, new OffsetWarnings(Map.of()))
                    .sync(
                            cluster.checked(link.sourceId()),
                            link.settings(),
                            mirrors,
                            mirrors,
                            GroupSync.Occasion.MOVE,
                            problems);
            mirrors.stream()
                    .filter(mirror -> mirror.partitions().stream().allMatch(mirror::isCopying))
                    .forEach(mirror -> withCopiedOffsets.add(mirror.name()));
        } catch (KafkaException e) {
            aboutOffsets += " (" + Answers.reason(e) + ")";
        }
    }

    /** Asks the source for its partitions. Without an answer, the keeper's last report counts. */
    void countPartitions() {
        if (sourceIsLost() || mirrors.isEmpty()) {
            return;
        }
        try (SourceCluster cluster = links.connect(link, COUNT_TIMEOUT)) {
            var originals = cluster.checked(link.sourceId())
                    .topics(MirrorTopic.namesOf(mirrors))
                    .values();
            for (MirrorTopic mirror : mirrors) {
                Optional.ofNullable(originals.get(mirror.name()))
                        .flatMap(original -> mirror.isCopyOf(original)
                                ? mirror.missingPartitions(original.partitions().size())
                                : Optional.of(MirrorTopic.RECREATED))
                        .ifPresent(reason -> problems.put(LinkSync.TOPIC + mirror.name(), reason));
            }
        } catch (KafkaException e) {
            LOG.info("Link {} fails over without an answer from its source: {}", link.name(), Answers.reason(e));
        }
    }

    private boolean sourceIsLost() {
        return problems.containsKey(Keeper.SYNC)
                || (!mirrors.isEmpty()
                        && mirrors.stream()
                                .allMatch(mirror -> mirror.partitions().stream()
                                        .allMatch(partition -> mirror.state(partition) == MirrorState.SOURCE_LOST)));
    }

    TopicResult preview(MirrorStatus status) {
        String name = status.topic().name();
        status.missingPartitions().ifPresent(reason -> problems.put(LinkSync.TOPIC + name, reason));
        if (status.isRecreated()) {
            problems.put(LinkSync.TOPIC + name, MirrorTopic.RECREATED);
        }
        return result(
                status.topic(),
                status.isExact() || status.totalLag() > 0
                        ? "would lose " + (status.isExact() ? "" : "at least ") + status.totalLag() + " offsets"
                        : "what it would lose is unknown");
    }

    TopicResult writable(MirrorTopic topic) {
        return result(topic, "writable");
    }

    /** The partitions that had stopped copying before the failover. */
    private String stopped(String topic) {
        List<String> partitions = mirrors.stream()
                .filter(mirror -> mirror.name().equals(topic))
                .flatMap(mirror -> mirror.partitions().stream()
                        .filter(partition ->
                                mirror.needsOperator(partition) || mirror.state(partition) == MirrorState.ALIGNING)
                        .map(partition -> partition + " (" + mirror.state(partition) + ")"))
                .toList();
        return partitions.isEmpty() ? "" : "the source's later records are missing in " + GroupSync.named(partitions);
    }

    private TopicResult result(MirrorTopic topic, String outcome) {
        String aborted = topic.partitions().stream()
                .filter(partition -> !topic.text(partition, "aborted").isEmpty())
                .map(partition -> topic.text(partition, "aborted") + " in " + partition)
                .collect(Collectors.joining(", "));
        String ofTopic = problems.getOrDefault(LinkSync.TOPIC + topic.name(), "");
        return TopicResult.done(
                topic.name(),
                Stream.of(
                                outcome,
                                aborted.isEmpty() ? "" : "aborted the open transactions (producer:epoch) " + aborted,
                                topic.name().endsWith("-changelog")
                                        ? "a changelog may not match its input: reset the Streams application"
                                        : "",
                                ofTopic.startsWith(MirrorTopic.FEWER_PARTITIONS) ? ofTopic : "",
                                ofTopic.equals(MirrorTopic.RECREATED)
                                        ? "its source was recreated, so it has no record of the new topic"
                                        : stopped(topic.name()),
                                problems.getOrDefault(OffsetWarnings.AHEAD + topic.name(), ""),
                                problems.getOrDefault(OffsetWarnings.BEHIND + topic.name(), ""),
                                problems.getOrDefault(GroupSync.REFUSED + topic.name(), ""),
                                problems.getOrDefault(GroupSync.SUBJECT, ""),
                                problems.getOrDefault(OffsetWarnings.EARLY, ""),
                                problems.getOrDefault(LinkSync.SHORTER, ""),
                                withCopiedOffsets.contains(topic.name())
                                        ? "its group offsets were copied although they are ahead of other mirrors, which may lack the groups' results"
                                        : aboutOffsets)
                        .filter(text -> !text.isEmpty())
                        .distinct()
                        .collect(Collectors.joining("; ")));
    }
}

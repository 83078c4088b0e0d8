package io.ottla.mirror.link;

import static java.util.Objects.requireNonNull;

import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.MirrorAction;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.parts.MirrorState;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * A promote after which the old source follows this cluster. The source is frozen at the mirror's end, so it loses no record.
 * The keeper finishes it from the link's notes, and every step can be repeated. Blocks.
 */
public record Swap(Link link, LinkAdmin source, LinkAdmin target) {
    /** With a topic, the subject of a problem. */
    public static final String SUBJECT = "reverse ";

    /** What the new mirror at the old source does. The names are stored. */
    public enum Then {
        START,
        PAUSE
    }

    /** Throws unless the source can follow this cluster. Returns the refusals of single topics. */
    public Map<String, KafkaException> check(Collection<String> topics) {
        var _ = linkBack();
        return source.act(MirrorAction.FREEZE, topics, true);
    }

    /** Reverses the sources of the topics that are writable by now, and returns the problems by subject. */
    Map<String, String> finish(Map<String, MirrorTopic> mirrors) {
        Map<String, String> problems = new TreeMap<>();
        Notes.SWAP.read(link).forEach((topic, then) -> {
            MirrorTopic here = mirrors.get(topic);
            try {
                if (here != null && here.is(MirrorState.WRITABLE)) {
                    reverse(here, then.equals(Then.PAUSE.name()));
                }
                if (here == null || (!here.isLinked() && !here.is(MirrorState.CLOSING))) {
                    Notes.SWAP.remove(target, link.name(), List.of(topic));
                }
            } catch (KafkaException e) {
                problems.put(SUBJECT + topic, "the old source does not follow yet: " + Answers.reason(e));
            }
        });
        return problems;
    }

    private void reverse(MirrorTopic here, boolean pause) {
        String topic = here.name();
        MirrorTopic there = source.mirrors(List.of(topic)).get(topic);
        if (there == null || !there.isLinked()) {
            if (there == null || !there.is(MirrorState.READ_ONLY) || !endsAlike(here, there)) {
                throw new KafkaException("it has taken writes of its own: run 'ottla mirror link reverse' there");
            }
            Map<String, String> arguments = new HashMap<>();
            arguments.put("link", linkBack());
            MirrorTopic.id(requireNonNull(target.topics(List.of(topic)).all().get(topic)))
                    .ifPresent(id -> arguments.put(MirrorTopic.SOURCE_TOPIC_ID, id));
            for (TopicPartition partition : here.partitions()) {
                for (String field : List.of("end.offset", "synced.at.ms")) {
                    arguments.put(partition.partition() + "." + field, here.text(partition, field));
                }
            }
            History.note(source, linkBack(), topic, History.of(source, target, here.partitions()));
            source.changeMirror(MirrorAction.REVERSE, topic, arguments, false);
        }
        if (pause) {
            source.changeMirror(MirrorAction.PAUSE, topic, Map.of(), false);
        }
    }

    private static boolean endsAlike(MirrorTopic here, MirrorTopic there) {
        return here.partitions().equals(there.partitions())
                && here.partitions().stream()
                        .allMatch(each -> here.number(each, "end.offset").isPresent()
                                && here.number(each, "end.offset").equals(there.number(each, "frozen.offset")));
    }

    /** The source's link to this cluster: the one of the same name, or else its only one. */
    private String linkBack() {
        Map<String, String> links;
        try {
            links = source.links();
        } catch (InvalidTopicException | UnknownTopicOrPartitionException e) {
            throw new InvalidRequestException(
                    "the source is not Ottla, so it cannot follow: promote, and use a flow", e);
        } catch (AuthorizationException e) {
            throw new InvalidRequestException(
                    "the source does not show its links: it must be Ottla, and allow this link ALTER on the cluster",
                    e);
        }
        String here = target.clusterId();
        links.values().removeIf(clusterId -> !clusterId.equals(here));
        if (links.containsKey(link.name())) {
            return link.name();
        }
        if (links.size() != 1) {
            throw new InvalidRequestException("the source has " + links.size()
                    + " links to this cluster: create one there, and name it " + link.name() + " if there are several");
        }
        return links.keySet().iterator().next();
    }
}

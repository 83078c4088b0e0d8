package io.ottla.actors.node;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.health.WarningSource;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.VoterCount;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.journal.QuorumJournal;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds what the cluster lacks, as this node sees it: a controller, voters, leaders for the node's partitions. A node that is still
 * starting finds nothing, because its readiness says what it waits for.
 */
final class ClusterWarnings implements WarningSource {
    /** In units of {@code ottla.silence.ms}: one to notice that the controller's node is gone, and about one for the takeover. */
    private static final int SILENCES = 2;

    private final int nodeId;
    private final BrokerParts parts;
    private final ControllerContact contact;
    private final QuorumJournal journal;
    private long examinedSequenceNr = -1;
    private List<Finding> leaderless = List.of();

    ClusterWarnings(int nodeId, BrokerParts parts, ControllerContact contact, QuorumJournal journal) {
        this.nodeId = nodeId;
        this.parts = parts;
        this.contact = contact;
        this.journal = journal;
    }

    @Override
    public void look(long nowMs, Consumer<Finding> found) {
        if (!parts.serving().isDone()) {
            return;
        }
        MetadataImage image = parts.metadata().image();
        BrokerSettings settings = parts.settings().get();
        long silentMs = nowMs - contact.heardAtMs();
        if (silentMs > SILENCES * parts.settings().silenceMs()) {
            found.accept(Finding.of(
                    WarningKind.NO_CONTROLLER,
                    "controller",
                    "none was heard for " + silentMs / 1_000 + " s; it needs a majority of the voters " + voters(),
                    silentMs));
        }
        new VoterCount(
                        image,
                        voters(),
                        contact.stuckVoters(),
                        BrokerNode.voterRules(settings).most())
                .findings()
                .forEach(found);
        if (image.sequenceNr() != examinedSequenceNr) {
            leaderless = leaderless(image);
            examinedSequenceNr = image.sequenceNr();
        }
        leaderless.forEach(found);
    }

    private List<Integer> voters() {
        return journal.knownVoters().stream()
                .flatMap(known -> known.voters().stream())
                .map(VoterAt::nodeId)
                .toList();
    }

    private List<Finding> leaderless(MetadataImage image) {
        List<Finding> findings = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            for (PartitionImage partition : topic.partitions()) {
                if (!partition.hasLeader() && partition.replicas().contains(nodeId)) {
                    findings.add(Finding.of(
                            WarningKind.NO_LEADER,
                            new TopicPartition(topic.name(), partition.partition()),
                            whyNoLeader(image, partition),
                            0));
                }
            }
        }
        return findings;
    }

    private static String whyNoLeader(MetadataImage image, PartitionImage partition) {
        List<Integer> missing = partition.replicas().stream()
                .filter(id -> image.liveBroker(id).isEmpty())
                .toList();
        if (partition.crashed().stream().anyMatch(id -> !missing.contains(id))) {
            return "its replicas have crashed. The election waits a moment for "
                    + (missing.isEmpty() ? "the logs to open" : "the nodes " + missing)
                    + ", and then takes a log that has all committed records. If this lasts, no log that is here has them";
        }
        int last = partition.lastKnownLeader();
        boolean compares = partition.replicas().size() > 1
                && partition.trustedElr().isEmpty()
                && image.liveBroker(last).isPresent()
                && !partition.emptied().contains(last);
        return compares
                ? "its replicas have crashed. The election needs the log of node " + last
                        + ", which led last, and waits for "
                        + (missing.isEmpty() ? "the other logs to open" : "the nodes " + missing)
                        + ". Look at the warnings of the nodes " + partition.replicas()
                : "none of the replicas " + partition.replicas() + " is both online and known to be complete";
    }
}

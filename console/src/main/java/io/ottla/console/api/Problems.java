package io.ottla.console.api;

import io.ottla.console.monitor.Diagnosis;
import io.ottla.console.monitor.LagGrowth;
import io.ottla.console.monitor.NodeSample;
import io.ottla.console.monitor.PartitionHealth;
import io.ottla.console.monitor.TroubleProblems;
import io.ottla.console.monitor.WarningProblems;
import io.ottla.parts.ClusterFacts;
import io.ottla.parts.Trouble;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;

/** What is wrong with the cluster, as far as a caller may know it. The overview and {@code cluster health} show this list. */
record Problems(Backend backend, Call call) {
    /** The worst first. Blocks for a sample. */
    List<Diagnosis.Problem> list() {
        Map<Integer, NodeSample> samples = backend.monitor().sample().nodes();
        List<ClusterFacts.Node> nodes = backend.node().facts().nodes();
        List<ClusterFacts.Node> shown = may(AclResource.CLUSTER) ? nodes : List.of();
        List<Diagnosis.Problem> problems =
                new ArrayList<>(Diagnosis.ofQuorum(backend.monitor().voters()));
        problems.addAll(Diagnosis.ofNodes(shown, samples));
        problems.addAll(WarningProblems.of(shown, samples));
        List<ClusterFacts.Topic> topics = backend.visibleTopics(call);
        problems.addAll(Diagnosis.ofTopics(topics, nodes));
        Diagnosis.ofSingleCopies(topics, nodes).ifPresent(problems::add);
        problems.addAll(TroubleProblems.of(samples, this::sees));
        if (may(AclResource.CLUSTER) && hasHidden(samples)) {
            problems.add(Diagnosis.HIDDEN);
        }
        problems.sort(Comparator.comparing(Diagnosis.Problem::severity));
        return problems;
    }

    private boolean hasHidden(Map<Integer, NodeSample> samples) {
        return samples.values().stream()
                        .flatMap(sample -> sample.troubles().stream())
                        .anyMatch(trouble -> !sees(trouble))
                || backend.node().facts().topics().stream()
                        .anyMatch(topic -> PartitionHealth.worst(topic) != PartitionHealth.IN_SYNC
                                && !Backend.sees(call, topic.name()));
    }

    /** The reason of a lag names its topic, so the caller must see both. */
    private boolean sees(Trouble trouble) {
        return switch (trouble.kind()) {
            case Trouble.LAG, Trouble.QUEUE, Trouble.DEAD_LETTERS ->
                may(AclResource.group(trouble.name())) && Backend.sees(call, LagGrowth.topicOf(trouble));
            case Trouble.APPLICATION -> may(AclResource.group(trouble.name()));
            case Trouble.TRANSACTION, Trouble.SCHEDULE -> Backend.sees(call, trouble.name());
            default -> may(AclResource.CLUSTER);
        };
    }

    private boolean may(AclResource resource) {
        return call.rights().may(AclOperation.DESCRIBE, resource);
    }
}

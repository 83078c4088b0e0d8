package io.ottla.mirror.flow;

import io.ottla.mirror.flow.progress.PartitionProgress;
import io.ottla.mirror.flow.settings.FlowSettings;
import io.ottla.mirror.job.Job;
import java.util.Map;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;

/** A job with its own clients of the two clusters of a flow. */
abstract class FlowJob extends Job {
    final Flow flow;
    final FlowSettings settings;
    final Cluster source;
    final Cluster target;

    FlowJob(Flow flow, String role) {
        this.flow = flow;
        settings = flow.settings();
        source = new Cluster(settings, settings.source, role);
        target = new Cluster(settings, settings.target, role);
    }

    @Override
    protected final void step() {
        flow.usePlugins();
        flow.naming().choose(target, flow.problems());
        work();
    }

    abstract void work();

    /** Whether the named interval of the settings has passed since this method last returned true. */
    final boolean isDue(String name, int defaultSeconds) {
        return settings.interval(name, defaultSeconds)
                .map(interval -> hasElapsed(name, interval))
                .orElse(false);
    }

    /** The source's cluster id, after a check that the target is another cluster. */
    final String checkedSourceId() {
        String id = source.id();
        if (!id.isEmpty() && id.equals(target.id())) {
            throw new KafkaException(
                    "source and target are the same cluster (id " + id + "): correct bootstrap.servers");
        }
        return id;
    }

    /** The id of one of the flow's own topics. Throws if it is gone or has changed, because what was read from it is void. */
    final String sameTopic(Map<String, TopicDescription> topics, String name, String knownId) {
        TopicDescription topic = topics.get(name);
        if (topic == null || PartitionProgress.differ(knownId, Cluster.topicId(topic))) {
            throw new KafkaException("topic " + name + " in " + settings.target + " is missing or was recreated");
        }
        return Cluster.topicId(topic);
    }

    final Cluster syncCluster() {
        return settings.syncCluster().equals(settings.source) ? source : target;
    }

    @Override
    public void close() {
        source.close();
        target.close();
    }
}

package io.ottla.mirror.flow;

import io.ottla.mirror.flow.offsets.LostTail;
import io.ottla.mirror.flow.progress.ProgressNote;
import io.ottla.mirror.flow.settings.FlowSettings;
import io.ottla.mirror.job.Problems;
import io.ottla.parts.stall.Stall;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.TopicPartition;

/**
 * What the jobs of one flow share within a process.
 *
 * @param leaders the tasks of this process that own slot 0; topics and groups are synced while there is one
 * @param lostTails losses that a write has found, until the next stream has gone back. The aborted write hides them.
 * @param refusesNotes whether the target has refused a {@link ProgressNote} as too large
 */
record Flow(
        FlowSettings settings,
        ClassLoader plugins,
        Naming naming,
        Problems problems,
        Backlog backlog,
        FlowMetrics metrics,
        NodeReach reach,
        Set<String> leaders,
        Map<TopicPartition, LostTail> lostTails,
        AtomicBoolean refusesNotes) {
    /** The context class loader of this thread must be that of the plugins. */
    static Flow of(FlowSettings settings) {
        Naming naming = new Naming(settings);
        Problems problems = new Problems("Flow " + settings.name());
        Backlog backlog = new Backlog(settings.stallLimitMs());
        return new Flow(
                settings,
                Thread.currentThread().getContextClassLoader(),
                naming,
                problems,
                backlog,
                new FlowMetrics(settings, naming, problems, backlog),
                new NodeReach(),
                ConcurrentHashMap.newKeySet(),
                new ConcurrentHashMap<>(),
                new AtomicBoolean());
    }

    /** Lets Kafka's clients and the plugins find the plugins' classes on this thread. Only for threads of the flows' actor system. */
    void usePlugins() {
        Thread.currentThread().setContextClassLoader(plugins);
    }

    TopicRules rules() {
        return naming.rules();
    }

    Optional<Stall> stall() {
        return backlog.stall(problems.current(), System.currentTimeMillis());
    }
}

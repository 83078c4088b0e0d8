package io.ottla.mirror.flow;

import io.ottla.mirror.flow.progress.PartitionProgress;
import io.ottla.mirror.flow.settings.FlowSettings;
import io.ottla.mirror.job.Problems;

/**
 * Chooses between the aliases of the file and the names in {@code clusters}. The aliases win, unless the flow has already
 * copied without them: other names would copy everything again into other topics. Thread-safe.
 */
final class Naming implements AutoCloseable {
    private static final String SETTING = "ottla.aliases.enabled";

    private final TopicRules byAliases;
    private final TopicRules byNames;
    private volatile TopicRules rules;
    private volatile boolean chosen;

    Naming(FlowSettings settings) {
        byAliases = new TopicRules(settings);
        byNames = settings.hasOwnAliases() ? new TopicRules(settings.withoutOwnAliases()) : byAliases;
        rules = settings.flag(SETTING, true) ? byAliases : byNames;
        chosen = !settings.hasOwnAliases() || !settings.copies() || settings.values.containsKey(SETTING);
    }

    TopicRules rules() {
        return rules;
    }

    /** Reads the progress topic if the choice is still open. Jobs call it before they use a name. */
    synchronized void choose(Cluster target, Problems problems) {
        if (chosen) {
            return;
        }
        FlowSettings settings = byNames.settings;
        if (!target.topics(settings.progressTopic()::equals).isEmpty()) {
            try (ProgressLog log = new ProgressLog(settings, target)) {
                if (log.read().values().stream().anyMatch(PartitionProgress::isOfFlowWithoutAliases)) {
                    rules = byNames;
                    problems.report(
                            "aliases",
                            "source.cluster.alias and target.cluster.alias are ignored, because the flow has copied without them: set "
                                    + SETTING + " to false to keep the names, or to true to copy under the aliases");
                }
            }
        }
        chosen = true;
    }

    @Override
    public void close() {
        byAliases.close();
        if (byAliases.settings.hasOwnAliases()) {
            byNames.close();
        }
    }
}

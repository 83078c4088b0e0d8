package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.LogsReported;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.controller.state.upkeep.UpkeepSettings;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import java.util.List;
import org.apache.kafka.common.Uuid;

/** Holds the elections that wait for the replicas' reports of their logs (safety rule M13). */
final class LogDecisions {
    private final PartitionRules rules;
    private final UpkeepSettings settings;

    LogDecisions(PartitionRules rules, UpkeepSettings settings) {
        this.rules = rules;
        this.settings = settings;
    }

    /** Records a broker's reports, and holds the elections that wait for no further report. */
    List<MetadataEvent> reported(MetadataImage image, LogsReported reported) {
        return new PartitionSweep(image, rules).at(rules.logs().add(image, reported), draft -> draft);
    }

    /** Ends the waits that have expired. */
    void tend(MetadataImage image, Controller.Tend tend) {
        rules.logs().tend(image, tend, settings.electionWaitMs(image), id -> electsUncleanly(image, id));
    }

    private boolean electsUncleanly(MetadataImage image, Uuid topicId) {
        return image.topics()
                .topic(topicId)
                .filter(topic -> rules.of(image, topic.name()).unclean())
                .isPresent();
    }
}

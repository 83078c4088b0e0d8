package io.ottla.coordinators.share;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.metadata.MetadataImage;
import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;

/** The topic in which the share coordinator stores its state. */
public final class ShareStateTopic {
    /** Its name. */
    public static final String NAME = Topic.SHARE_GROUP_STATE_TOPIC_NAME;

    private static final String MIN_ISR = "share.coordinator.state.topic.min.isr";

    private ShareStateTopic() {}

    /** The topic as these settings want it. It has the size of the offsets topic unless it has settings of its own. */
    public static NewTopic of(BrokerSettings settings, MetadataImage image) {
        int replicas = ownOr(settings, "replication.factor");
        int minIsr = Math.min(replicas, settings.getInt(MIN_ISR));
        return new NewTopic(
                NAME,
                ownOr(settings, "num.partitions"),
                replicas,
                Map.of(),
                TopicSettings.withMinimum(
                        Map.of(
                                TopicConfig.CLEANUP_POLICY_CONFIG,
                                TopicConfig.CLEANUP_POLICY_COMPACT,
                                TopicConfig.COMPRESSION_TYPE_CONFIG,
                                "producer",
                                TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
                                "false",
                                TopicConfig.SEGMENT_BYTES_CONFIG,
                                Integer.toString(settings.getInt("share.coordinator.state.topic.segment.bytes"))),
                        MIN_ISR,
                        minIsr,
                        settings,
                        image));
    }

    private static int ownOr(BrokerSettings settings, String name) {
        String own = "share.coordinator.state.topic." + name;
        return settings.getInt(settings.isSet(own) ? own : "offsets.topic." + name);
    }
}

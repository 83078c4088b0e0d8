package io.ottla.coordinators.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.coordinators.delivery.state.LetterRules.Target;
import io.ottla.limits.conventions.LetterTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class DeliveryContextTest {
    private static final LetterTopic OWN = new LetterTopic("workers", "jobs");

    private final MetadataCache metadata = new MetadataCache();
    private BrokerSettings broker = BrokerSettings.of(Map.of());
    private final Supplier<DeliveryRules> rules = new DeliveryContext(
                    new OutboundContext(null, "", 1, metadata, () -> broker, null, null, null),
                    null,
                    null,
                    null,
                    null,
                    null,
                    null)
            .rules(OWN.group());

    @Test
    void aFailedJobIsKeptBeforeTheLevelIsRaised() {
        apply(new MetadataEvent.ClusterLevelRaised(5));

        assertThat(target()).contains(new Target(OWN.name(), Optional.of(OWN), true, true));
    }

    @Test
    void underAclsALetterHasItsRecordOnlyOnceEveryNodeGuardsIt() {
        broker = BrokerSettings.of(
                Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"));
        apply(new MetadataEvent.ClusterLevelRaised(5));
        assertThat(target()).contains(new Target(OWN.name(), Optional.of(OWN), false, false));

        apply(new MetadataEvent.ClusterLevelRaised(6));

        assertThat(target()).contains(new Target(OWN.name(), Optional.of(OWN), true, true));
    }

    @Test
    void lettersHaveAtLeastTheReplicasOfTheirJobsAtEachLevel() {
        apply(new MetadataEvent.ClusterLevelRaised(5));
        apply(new MetadataEvent.TopicCreated("three", new Uuid(1, 1), 3, List.of(List.of(1, 2, 3))));
        apply(new MetadataEvent.TopicCreated("five", new Uuid(2, 2), 5, List.of(List.of(1, 2, 3, 4, 5))));
        assertThat(DeadLetterQueues.replicationFactor(metadata.image(), broker, "three"))
                .isEqualTo(3);

        apply(new MetadataEvent.ClusterLevelRaised(6));

        assertThat(DeadLetterQueues.replicationFactor(metadata.image(), broker, "three"))
                .as("the default")
                .isEqualTo(-1);
        assertThat(DeadLetterQueues.replicationFactor(metadata.image(), broker, "five"))
                .isEqualTo(5);
    }

    @Test
    void aNamedTopicGetsNoCopiesUnasked() {
        apply(new MetadataEvent.ClusterLevelRaised(6));
        set("errors.deadletterqueue.topic.name", "dlq.named");
        assertThat(target()).contains(new Target("dlq.named", Optional.empty(), false, true));

        set("errors.deadletterqueue.copy.record.enable", "true");

        assertThat(target()).contains(new Target("dlq.named", Optional.empty(), true, true));
    }

    @Test
    void theBackOffOverHttpYieldsToWhatIsSet() {
        assertThat(rules.get()).returns(0, DeliveryRules::backoffMs).returns(10_000, DeliveryRules::httpBackoffMs);
        set("ottla.share.backoff.max.ms", "500");
        assertThat(rules.get().httpBackoffMs()).isEqualTo(500);
        set("ottla.share.backoff.ms", "0");
        assertThat(rules.get().httpBackoffMs()).isZero();
    }

    private Optional<Target> target() {
        return rules.get().letters().target(OWN.group(), OWN.topic());
    }

    private void set(String name, String value) {
        apply(new MetadataEvent.ConfigChanged(
                new ConfigResource(ConfigResource.Type.GROUP, OWN.group()), name, Optional.of(value)));
    }

    private void apply(MetadataEvent event) {
        metadata.publish(MetadataReplay.replay(metadata.image(), event));
    }
}

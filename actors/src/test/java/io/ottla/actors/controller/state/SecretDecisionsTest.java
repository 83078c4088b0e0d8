package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.controller.Controller.ConfigResult;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.metadata.SecretReplacement;
import io.ottla.actors.mirror.LinkSecrets;
import io.ottla.actors.remote.NodeAddress;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SecretDecisionsTest {
    private static final String PASSWORD = "ssl.key.password";

    private final Random random = new Random(1);
    private MetadataImage image = MetadataImage.EMPTY;

    @BeforeEach
    void threeNodes() {
        apply(NodeSecret.atElection(image, false, random));
        for (int node = 1; node <= 3; node++) {
            UUID incarnation = new UUID(0, node);
            apply(List.of(new MetadataEvent.BrokerRegistered(
                    node,
                    incarnation,
                    "host",
                    9092,
                    Optional.empty(),
                    NodeAddress.UNKNOWN,
                    new UUID(1, node),
                    List.of())));
        }
    }

    @Test
    void nobodySignsWithASecretThatAnotherNodeMayNotAccept() {
        String old = accepted().get(0);
        String next = replace();

        confirm(1, 2);
        assertThat(accepted()).containsExactly(old, next);
        assertThat(replacement().awaited()).containsExactly(3);
        confirm(3);
        assertThat(accepted()).containsExactly(next, old);
        confirm(3, 1);
        assertThat(accepted()).containsExactly(next, old);
        confirm(2);

        assertThat(accepted()).containsExactly(next);
        assertThat(image.config(NodeSecret.PLACE).values()).doesNotContain(old);
        assertThat(replacement().description())
                .isEqualTo(Map.of("phase", "idle", "finished", "1", "awaited.nodes", ""));
    }

    @Test
    void aRepeatedRequestAndALateConfirmationChangeNothing() {
        String next = replace();
        Map<String, Optional<String>> late = replacement().confirmation(3);
        confirm(1, 2, 3);
        confirm(1, 2);

        replace();
        alter(late);

        assertThat(accepted()).hasSize(2).startsWith(next);
        assertThat(replacement().awaited()).containsExactly(3);
    }

    @Test
    void goesOnWhenTheLastAwaitedNodeIsDecommissioned() {
        String next = replace();
        confirm(1, 2);
        assertThat(SecretDecisions.advance(image)).isEmpty();

        apply(List.of(new MetadataEvent.BrokerUnregistered(3)));
        apply(SecretDecisions.advance(image));
        confirm(1, 2);

        assertThat(accepted()).containsExactly(next);
    }

    @Test
    void aSwitchToTlsVoidsBothSecretsOfAnUnfinishedReplacement() {
        replace();
        List<String> exposed = accepted();

        apply(NodeSecret.atElection(image, true, random));

        assertThat(accepted()).hasSize(1).doesNotContainAnyElementsOf(exposed);
        assertThat(replacement().phase()).isEqualTo(SecretReplacement.Phase.IDLE);
    }

    @Test
    void linksKeepTheirPasswordsAlsoWhenANodeThatLagsHasEncryptedThem() {
        MetadataImage lagging = image;
        assertThat(createLink("before", lagging)).isEqualTo(Errors.NONE);
        replace();
        confirm(1, 2, 3);
        assertThat(createLink("during", lagging)).isEqualTo(Errors.NONE);
        confirm(1, 2, 3);

        assertThat(createLink("after", lagging)).isNotEqualTo(Errors.NONE);
        for (String link : List.of("before", "during")) {
            assertThat(LinkSecrets.reveal(image, link, BrokerSettings.defaults()))
                    .containsEntry(PASSWORD, "tea");
        }
    }

    @Test
    void anEqualPasswordChangesNoLink() {
        createLink("east", image);

        assertThat(setPassword("east", "tea")).isEmpty();
        assertThat(setPassword("east", "coffee")).hasSize(1);
    }

    private List<?> setPassword(String link, String password) {
        ConfigChange change = new ConfigChange(
                Links.resource(link),
                Map.of(
                        Links.ACTION,
                        Optional.of("update"),
                        PASSWORD,
                        Optional.of(LinkSecrets.stored(image, PASSWORD, password))));
        return LinkDecisions.alter(image, change, new TopicDecisions(new ControllerDefaults(1, 1, 100), random))
                .events();
    }

    private Errors createLink(String name, MetadataImage ofTheNode) {
        ConfigChange change = new ConfigChange(
                Links.resource(name),
                Map.of(
                        Links.ACTION,
                        Optional.of("create"),
                        Links.BOOTSTRAP_SERVERS,
                        Optional.of("source:9092"),
                        Links.SOURCE_CLUSTER_ID,
                        Optional.of("source"),
                        PASSWORD,
                        Optional.of(LinkSecrets.stored(ofTheNode, PASSWORD, "tea"))));
        Decision<ConfigResult> decision =
                LinkDecisions.alter(image, change, new TopicDecisions(new ControllerDefaults(1, 1, 100), random));
        apply(decision.events());
        return decision.answer().error();
    }

    private String replace() {
        String secret = NodeSecret.draw(random);
        assertThat(alter(Map.of(SecretReplacement.REPLACE, Optional.of(secret))).error())
                .isEqualTo(Errors.NONE);
        return secret;
    }

    private void confirm(int... nodes) {
        for (int node : nodes) {
            alter(replacement().confirmation(node));
        }
    }

    private ConfigResult alter(Map<String, Optional<String>> values) {
        Decision<ConfigResult> decision = SecretDecisions.alter(image, new ConfigChange(NodeSecret.PLACE, values));
        apply(decision.events());
        return decision.answer();
    }

    private SecretReplacement replacement() {
        return SecretReplacement.of(image);
    }

    private List<String> accepted() {
        return NodeSecret.accepted(image).stream()
                .map(Base64.getEncoder()::encodeToString)
                .toList();
    }

    private void apply(List<MetadataEvent> events) {
        image = MetadataReplay.replay(image, events);
    }
}

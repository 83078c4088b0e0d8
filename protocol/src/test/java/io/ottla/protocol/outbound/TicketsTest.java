package io.ottla.protocol.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.remote.NodeAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class TicketsTest {
    private static final KafkaPrincipal ALICE = new KafkaPrincipal("User", "CN=a.b, O=\"c\"", true);

    private final MetadataImage beforeRegistration = newCluster();
    private final MetadataImage image = register(beforeRegistration);
    private final String ticket = Tickets.issue(image, 1, ALICE).orElseThrow();

    @Test
    void carriesThePrincipalAndItsTokenMark() {
        assertThat(Tickets.verify(image, ticket).filter(KafkaPrincipal::tokenAuthenticated))
                .contains(ALICE);
    }

    @Test
    void isValidAtANodeWhoseMetadataLags() {
        assertThat(Tickets.verify(beforeRegistration, ticket)).contains(ALICE);
    }

    @Test
    void expiresWhenTheIssuerRestartsOrIsUnregistered() {
        MetadataImage removed = MetadataReplay.replay(image, List.of(new MetadataEvent.BrokerUnregistered(1)));

        assertThat(Tickets.verify(register(image), ticket)).isEmpty();
        assertThat(Tickets.verify(removed, ticket)).isEmpty();
    }

    @Test
    void refusesChangedAndForeignTickets() {
        for (String bad : List.of("", ".", "password", ticket + "A", ticket.replace(".true.", ".false."))) {
            assertThat(Tickets.verify(image, bad)).as(bad).isEmpty();
        }
        assertThat(Tickets.verify(newCluster(), ticket)).isEmpty();
        assertThat(Tickets.verify(MetadataImage.EMPTY, ticket)).isEmpty();
    }

    private static MetadataImage newCluster() {
        return MetadataReplay.replay(
                MetadataImage.EMPTY, NodeSecret.atElection(MetadataImage.EMPTY, false, new SecureRandom()));
    }

    private static MetadataImage register(MetadataImage image) {
        MetadataEvent event = new MetadataEvent.BrokerRegistered(
                1,
                UUID.randomUUID(),
                "h",
                1,
                Optional.empty(),
                NodeAddress.UNKNOWN,
                new UUID(0, 1),
                List.of(),
                Optional.empty());
        return MetadataReplay.replay(image, List.of(event));
    }
}

package io.ottla.protocol.outbound.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.keys.Identity;
import io.ottla.protocol.outbound.connection.Tickets.Verdict;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class TicketsTest {
    private static final KafkaPrincipal ALICE = new KafkaPrincipal("User", "CN=a.b, O=\"c\"", true);
    private static final Verdict VALID = new Verdict.Valid(ALICE, Identity.NO_GROUPS);
    private static final Verdict INVALID = new Verdict.Invalid();

    private final IncarnationKey key = new IncarnationKey();
    private final MetadataImage beforeRegistration = withNewSecret(MetadataImage.EMPTY);
    private final MetadataImage image = register(beforeRegistration, key.incarnation());
    private final String ticket =
            Tickets.issue(image, 1, Optional.of(key), ALICE).orElseThrow();

    @Test
    void carriesThePrincipalAndItsTokenMark() {
        assertThat(Tickets.verify(image, ticket)).isEqualTo(VALID);
        assertThat(((Verdict.Valid) Tickets.verify(image, ticket)).principal().tokenAuthenticated())
                .isTrue();
    }

    @Test
    void aVoucherNamesItsUserAndLogsNobodyIn() {
        String voucher = Tickets.vouch(image, 1, Optional.of(key), ALICE).orElseThrow();

        assertThat(Tickets.vouchedFor(image, voucher)).hasValue(ALICE);
        assertThat(Tickets.verify(image, voucher)).isEqualTo(INVALID);
        assertThat(Tickets.vouchedFor(image, ticket)).isEmpty();
        assertThat(Tickets.vouchedFor(image, voucher.replace(".true.", ".false.")))
                .isEmpty();
    }

    @Test
    void carriesGroupsThatCannotBeTakenOut() {
        for (Optional<Set<String>> groups :
                List.of(Optional.of(Set.of("a.b", "c, d")), Optional.<Set<String>>empty())) {
            String grouped =
                    Tickets.issue(image, 1, Optional.of(key), ALICE, groups).orElseThrow();
            assertThat(Tickets.verify(image, grouped)).isEqualTo(new Verdict.Valid(ALICE, groups));
            assertThat(Tickets.verify(image, grouped.replaceFirst("[.]true[.][^.]+", ".true")))
                    .isEqualTo(INVALID);
        }
        assertThat(ticket.split("[.]"))
                .as("the form that earlier releases read")
                .hasSize(9);
    }

    @Test
    void isNeitherAdmittedNorRefusedAtANodeWhoseMetadataLags() {
        assertThat(Tickets.verify(beforeRegistration, ticket)).isEqualTo(new Verdict.TooEarly());
    }

    @Test
    void expiresWhenTheIssuerRestartsOrIsUnregistered() {
        MetadataImage removed = MetadataReplay.replay(image, List.of(new MetadataEvent.BrokerUnregistered(1)));
        MetadataImage restarted = register(image, new IncarnationKey().incarnation());

        assertThat(Tickets.verify(restarted, ticket)).isEqualTo(INVALID);
        assertThat(Tickets.verify(removed, ticket)).isEqualTo(INVALID);
        assertThat(Tickets.issue(restarted, 1, Optional.of(key), ALICE)).isEmpty();
    }

    @Test
    void refusesChangedAndMalformedTickets() {
        List<String> texts = List.of(
                "", ".", "password", "......", "1.1.1.1.1.1.1.1.1", ticket + ".A", ticket.replace(".true.", ".false."));
        for (String bad : texts) {
            assertThat(Tickets.verify(image, bad)).as(bad).isEqualTo(INVALID);
        }
    }

    @Test
    void aReaderOfTheJournalCannotIssueOne() {
        String withTheSecretAlone =
                Tickets.issue(image, 1, Optional.empty(), ALICE).orElseThrow();
        String claims = withTheSecretAlone.substring(0, withTheSecretAlone.lastIndexOf('.'));
        String withAKeyOfTheirOwn = claims + "." + new IncarnationKey().prove("ottla-ticket." + claims) + ".hmac";

        assertThat(Tickets.verify(image, withTheSecretAlone)).isEqualTo(INVALID);
        assertThat(Tickets.verify(image, withAKeyOfTheirOwn)).isEqualTo(INVALID);
    }

    @Test
    void outlivesTheSecret() {
        assertThat(Tickets.verify(withNewSecret(image), ticket)).isEqualTo(VALID);
    }

    @Test
    void anIssuerWithoutAKeyProvesItsTicketByTheSecret() {
        MetadataImage earlier = register(beforeRegistration, UUID.randomUUID());
        String unsigned = Tickets.issue(earlier, 1, Optional.empty(), ALICE).orElseThrow();

        assertThat(Tickets.verify(earlier, unsigned)).isEqualTo(VALID);
        assertThat(Tickets.verify(earlier, unsigned + "A")).isEqualTo(INVALID);
        assertThat(Tickets.verify(earlier, unsigned.replace(".true.", ".false.")))
                .isEqualTo(INVALID);
        assertThat(Tickets.verify(withNewSecret(earlier), unsigned)).isEqualTo(INVALID);
    }

    private static MetadataImage withNewSecret(MetadataImage image) {
        return MetadataReplay.replay(image, NodeSecret.atElection(MetadataImage.EMPTY, false, new SecureRandom()));
    }

    private static MetadataImage register(MetadataImage image, UUID incarnation) {
        MetadataEvent event = new MetadataEvent.BrokerRegistered(
                1,
                incarnation,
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

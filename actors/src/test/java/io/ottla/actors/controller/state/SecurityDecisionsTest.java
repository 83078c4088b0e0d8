package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.security.FirstUser;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.actors.metadata.security.Token;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;

class SecurityDecisionsTest {
    private static final SecurityEvent ISSUE = issue("id", "User:a");

    private final ControllerDecisions decisions =
            new ControllerDecisions(new ControllerDefaults(1, 1, 100), new Random(1));
    private MetadataImage image = MetadataImage.EMPTY;

    @Test
    void firstUserIsWrittenOnceAndAnotherIsRefused() {
        assertThat(register(1, "admin").brokerEpoch())
                .isEqualTo(image.brokers().get(1).epoch());
        SecurityImage first = image.security();
        assertThat(first.credential("admin", ScramMechanism.SCRAM_SHA_512)).isPresent();

        assertThat(register(2, "admin").error()).isEqualTo(Errors.NONE);
        assertThat(register(3, "root").message()).contains("'root'", "'admin'");

        assertThat(image.security()).isSameAs(first);
        assertThat(image.brokers()).containsOnlyKeys(1, 2);
    }

    @Test
    void expiredTokenIsRemovedLaterAndStaysRemoved() {
        assertThat(alter(ISSUE)).isEqualTo(Errors.NONE);
        decide(new Controller.RemoveExpiredTokens(101));
        assertThat(image.security().tokens()).hasSize(1);
        assertThat(image.security().token("id", 101)).isEmpty();

        decide(new Controller.RemoveExpiredTokens(101 + SecurityDecisions.KEEP_EXPIRED_TOKEN_MS));

        assertThat(alter(new SecurityEvent.TokenRenewed("id", 200))).isEqualTo(Errors.DELEGATION_TOKEN_NOT_FOUND);
    }

    @Test
    void oneOwnerCannotUseUpAllTokens() {
        for (int i = 0; i < SecurityDecisions.MAX_TOKENS_PER_OWNER; i++) {
            assertThat(alter(issue("t" + i, "User:a"))).isEqualTo(Errors.NONE);
        }

        assertThat(alter(issue("next", "User:a"))).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(alter(issue("next", "User:b"))).isEqualTo(Errors.NONE);
    }

    private static SecurityEvent issue(String id, String owner) {
        return new SecurityEvent.TokenChanged(id, Optional.of(new Token(id, owner, owner, List.of(), 0, 100, 200)));
    }

    private Errors alter(SecurityEvent event) {
        TestInbox<Controller.SecurityAltered> inbox = TestInbox.create();
        decide(new Controller.AlterSecurity(List.of(List.of(event)), false, inbox.getRef()));
        return inbox.receiveMessage().results().get(0).error();
    }

    private Controller.BrokerRegistration register(int id, String firstUser) {
        TestInbox<Controller.BrokerRegistration> inbox = TestInbox.create();
        decide(new Controller.RegisterBroker(
                id,
                UUID.randomUUID(),
                "host",
                9092,
                Optional.empty(),
                NodeAddress.UNKNOWN,
                new UUID(0, id),
                List.of(),
                -1,
                0,
                6,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(FirstUser.of(firstUser, "secret")),
                Optional.empty(),
                Optional.empty(),
                inbox.getRef()));
        return inbox.receiveMessage();
    }

    private void decide(Controller.Command command) {
        EventsAndReply verdict = decisions.decide(image, command);
        image = MetadataReplay.replay(image, verdict.events());
        verdict.answer(image.sequenceNr());
    }
}

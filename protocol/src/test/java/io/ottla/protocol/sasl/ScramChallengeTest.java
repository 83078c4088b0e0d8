package io.ottla.protocol.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScramChallengeTest {
    private static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_256;

    @ParameterizedTest
    @ValueSource(strings = {"%s", "client%s"})
    void checksTheProofWithTheStandardNonceAndThatOfOldLibrdkafka(String nonce) throws Exception {
        assertThat(logIn("right", nonce)).isPresent();
        assertThat(logIn("wrong", nonce)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "other%s", "%sother"})
    void refusesOtherNonces(String nonce) {
        assertThatThrownBy(() -> logIn("right", nonce))
                .isInstanceOf(LoginFailure.class)
                .hasMessageContaining("nonce");
    }

    private static Optional<ScramChallenge.Proof> logIn(String password, String nonceFormat) throws Exception {
        ScramFormatter formatter = new ScramFormatter(MECHANISM);
        ClientFirstMessage first = new ClientFirstMessage("alice", "client", Map.of());
        ScramChallenge challenge =
                new ScramChallenge(MECHANISM, first, List.of(formatter.generateCredential("right", 4096)));
        ServerFirstMessage received = new ServerFirstMessage(challenge.message());
        ClientFinalMessage last =
                new ClientFinalMessage("n,,".getBytes(UTF_8), nonceFormat.formatted(received.nonce()));
        byte[] salted = formatter.saltedPassword(password, received.salt(), received.iterations());
        last.proof(formatter.clientProof(salted, first, received, last));
        return challenge.verify(last);
    }
}

package io.ottla.protocol.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.security.ScramKeys;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.actors.metadata.security.SecurityReplay;
import io.ottla.protocol.Sizes;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScramLoginsTest {
    private static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_256;

    private SecurityImage image = SecurityImage.EMPTY;
    private final Conversation server = new ScramLogins(
                    MECHANISM, new Credentials(() -> image, BrokerSettings.defaults()))
            .start(InetAddress.getLoopbackAddress(), Optional.empty());

    @ParameterizedTest
    @ValueSource(strings = {"alice", "jürgen", "山田", "CN=a b,O=$1"})
    void acceptsNamesInUtf8AndWithEscapes(String user) throws Exception {
        setPassword(user, "grüner Tee");

        server.respond(prove(user, "grüner Tee"));

        assertThat(server.login().orElseThrow().principal().getName()).isEqualTo(user);
    }

    @Test
    void refusesAPasswordThatWasReplacedAfterTheChallenge() throws Exception {
        setPassword("alice", "old");
        byte[] proof = prove("alice", "old");
        setPassword("alice", "new");

        assertThatThrownBy(() -> server.respond(proof)).hasMessageContaining("changed or removed");
        assertThat(server.login()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"new, 0, true", "old, 9223372036854775807, true", "old, 1, false", "other, 9223372036854775807, false"})
    void acceptsAnOldPasswordUntilItsEnd(String password, long untilMs, boolean accepted) throws Exception {
        Optional<ScramKeys> keys = Optional.of(RotatedKeys.of(MECHANISM, "old", "new", untilMs));
        image = SecurityReplay.replay(image, new SecurityEvent.CredentialChanged("alice", MECHANISM, keys));
        byte[] proof = prove("alice", password);

        if (accepted) {
            server.respond(proof);
        } else {
            assertThatThrownBy(() -> server.respond(proof)).isInstanceOf(LoginFailure.class);
        }

        assertThat(server.login().isPresent()).isEqualTo(accepted);
    }

    @Test
    void theSaltOfAnUnknownUserDependsOnTheClusterAndNotOnTheProcess() throws Exception {
        byte[] secret = "the secret of a cluster".getBytes(UTF_8);
        byte[] hash = new ScramFormatter(MECHANISM).hmac(secret, "salt of an unknown user nobody".getBytes(UTF_8));
        Conversation node = new ScramLogins(
                        MECHANISM, new Credentials(() -> image, () -> Optional.of(secret), BrokerSettings.defaults()))
                .start(InetAddress.getLoopbackAddress(), Optional.empty());

        byte[] salt = new ServerFirstMessage(node.respond("n,,n=nobody,r=nonce".getBytes(UTF_8))).salt();

        assertThat(new BigInteger(new String(salt, UTF_8), 36))
                .isEqualTo(new BigInteger(1, hash).shiftRight(256 - 130));
    }

    @Test
    void parsesAMessageUpToItsLimit() throws Exception {
        Sizes.ofLimit("sasl.ScramLogins", "MAX_MESSAGE_BYTES", (bytes, within) -> {
            Conversation fresh = new ScramLogins(MECHANISM, new Credentials(() -> image, BrokerSettings.defaults()))
                    .start(InetAddress.getLoopbackAddress(), Optional.empty());
            byte[] first = ("n,,n=" + "a".repeat(bytes - "n,,n=,r=nonce".length()) + ",r=nonce").getBytes(UTF_8);

            if (within) {
                assertThat(new ServerFirstMessage(fresh.respond(first)).nonce()).startsWith("nonce");
            } else {
                assertThatThrownBy(() -> fresh.respond(first)).hasMessageContaining("longer than");
            }
        });
    }

    @Test
    void cutsTheReasonOfAFailureForTheLog() throws Exception {
        Sizes.ofLimit(
                "sasl.LoginFailure",
                "MAX_REASON_CHARS",
                (chars, within) -> assertThat(
                                new LoginFailure("x".repeat(chars)).getMessage().length() == chars)
                        .isEqualTo(within));
    }

    private void setPassword(String user, String password) {
        Optional<ScramKeys> keys = Optional.of(ScramKeys.ofPassword(MECHANISM, password));
        image = SecurityReplay.replay(image, new SecurityEvent.CredentialChanged(user, MECHANISM, keys));
    }

    /** Sends the client's first message and returns its final one. */
    private byte[] prove(String user, String password) throws Exception {
        ScramFormatter formatter = new ScramFormatter(MECHANISM);
        ClientFirstMessage first = new ClientFirstMessage(ScramFormatter.saslName(user), "nonce", Map.of());
        ServerFirstMessage challenge = new ServerFirstMessage(server.respond(first.toBytes()));
        ClientFinalMessage last = new ClientFinalMessage("n,,".getBytes(UTF_8), challenge.nonce());
        byte[] salted = formatter.saltedPassword(password, challenge.salt(), challenge.iterations());
        last.proof(formatter.clientProof(salted, first, challenge, last));
        return last.toBytes();
    }
}

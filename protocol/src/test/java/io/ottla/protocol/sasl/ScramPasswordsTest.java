package io.ottla.protocol.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.security.ScramKeys;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.actors.metadata.security.SecurityReplay;
import java.util.Optional;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;

class ScramPasswordsTest {
    private static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_256;

    private SecurityImage image = SecurityImage.EMPTY;
    private final ScramPasswords passwords =
            new ScramPasswords(new Credentials(() -> image, BrokerSettings.defaults()));

    @Test
    void derivesOneKeyForAThousandEqualLogins() throws Exception {
        store(Optional.of("right"));
        long before = ScramPasswords.derivations();

        for (int login = 0; login < 1_000; login++) {
            assertThat(passwords.check("alice", "right", Optional.empty()).principal())
                    .hasToString("User:alice");
        }

        assertThat(ScramPasswords.derivations() - before).isEqualTo(1);
    }

    @Test
    void remembersAPasswordOnlyForItsUserAndUntilItChanges() throws Exception {
        store(Optional.of("first"));
        assertThat(passwords.remembers("alice", "first")).isFalse();
        passwords.check("alice", "first", Optional.empty());
        assertThat(passwords.remembers("alice", "first")).isTrue();
        derivationsToRefuse("bob", "first");

        store(Optional.of("second"));
        assertThat(passwords.remembers("alice", "first")).isFalse();
        derivationsToRefuse("alice", "first");
        passwords.check("alice", "second", Optional.empty());

        store(Optional.empty());
        derivationsToRefuse("alice", "second");
    }

    @Test
    void aWrongPasswordCostsAsMuchAsAnUnknownUser() throws Exception {
        store(Optional.of("right"));
        passwords.check("alice", "right", Optional.empty());

        assertThat(derivationsToRefuse("alice", "guess")).isEqualTo(2);
        assertThat(derivationsToRefuse("nobody", "guess")).isEqualTo(2);
        assertThat(derivationsToRefuse("alice", "guess")).isZero();
        assertThat(derivationsToRefuse("nobody", "guess")).isZero();
    }

    @Test
    void anOldPasswordIsNotRememberedBeyondItsEnd() throws Exception {
        ScramKeys keys = RotatedKeys.of(MECHANISM, "old", "new", Long.MAX_VALUE);
        image = SecurityReplay.replay(
                image, new SecurityEvent.CredentialChanged("alice", MECHANISM, Optional.of(keys)));
        passwords.check("alice", "old", Optional.empty());
        passwords.check("alice", "new", Optional.empty());
        assertThat(derivationsToRefuse("alice", "guess")).isEqualTo(2);

        Optional<ScramKeys> ended = Optional.of(keys.keeping(keys, 0, 1));
        image = SecurityReplay.replay(image, new SecurityEvent.CredentialChanged("alice", MECHANISM, ended));

        assertThat(passwords.remembers("alice", "old")).isFalse();
        derivationsToRefuse("alice", "old");
        passwords.check("alice", "new", Optional.empty());
    }

    private long derivationsToRefuse(String user, String password) {
        long before = ScramPasswords.derivations();
        assertThatThrownBy(() -> passwords.check(user, password, Optional.empty()))
                .isInstanceOf(LoginFailure.class);
        return ScramPasswords.derivations() - before;
    }

    private void store(Optional<String> password) {
        Optional<ScramKeys> keys = password.map(text -> ScramKeys.ofPassword(MECHANISM, text));
        image = SecurityReplay.replay(image, new SecurityEvent.CredentialChanged("alice", MECHANISM, keys));
    }
}

package io.ottla.protocol.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;

class WrongPasswordsTest {
    @Test
    void skipsTheCheckOnlyForTheSamePasswordAndCredentials() {
        WrongPasswords wrong = new WrongPasswords();
        assertThat(wrong.check(credentials("old"), "guess", () -> false)).isFalse();

        assertThat(wrong.check(credentials("old"), "guess", () -> true)).isFalse();
        assertThat(wrong.check(credentials("old"), "other", () -> true)).isTrue();
        assertThat(wrong.check(credentials("new"), "guess", () -> true)).isTrue();
    }

    private static List<ScramCredential> credentials(String name) {
        return List.of(ScramDerivation.decoy(ScramMechanism.SCRAM_SHA_256, name));
    }
}

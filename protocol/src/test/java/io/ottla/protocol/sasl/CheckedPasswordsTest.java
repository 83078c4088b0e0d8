package io.ottla.protocol.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.protocol.Sizes;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;

class CheckedPasswordsTest {
    @Test
    void skipsTheCheckOnlyForTheSamePasswordAndCredentials() {
        CheckedPasswords wrong = new CheckedPasswords();
        assertThat(wrong.check(credentials("old"), "guess", () -> false)).isFalse();

        assertThat(wrong.check(credentials("old"), "guess", () -> true)).isFalse();
        assertThat(wrong.check(credentials("old"), "other", () -> true)).isTrue();
        assertThat(wrong.check(credentials("new"), "guess", () -> true)).isTrue();
    }

    @Test
    void remembersOnlySoManyPasswords() throws Exception {
        List<ScramCredential> stored = credentials("old");
        Sizes.ofLimit("sasl.CheckedPasswords", "MAX_WRONG", (guesses, within) -> {
            CheckedPasswords wrong = new CheckedPasswords();
            IntStream.range(0, guesses).forEach(guess -> wrong.check(stored, "guess" + guess, () -> false));

            assertThat(wrong.check(stored, "guess0", () -> true))
                    .as("the first of %d is checked again", guesses)
                    .isEqualTo(!within);
        });
    }

    private static List<ScramCredential> credentials(String name) {
        return List.of(ScramDerivation.decoy(ScramMechanism.SCRAM_SHA_256, name, Optional.empty()));
    }
}

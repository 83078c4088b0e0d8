package io.ottla.protocol.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class SharedGroupsTest {
    @Test
    void loginsWithTheSameGroupsHoldOneSet() {
        Set<String> first = groupsOfLogin("dev", "ops");

        assertThat(groupsOfLogin("ops", "dev")).isSameAs(first);
        assertThat(groupsOfLogin("dev")).containsExactly("dev");
    }

    private static Set<String> groupsOfLogin(String... groups) {
        return new Login(KafkaPrincipal.ANONYMOUS, 0, Optional.empty(), Optional.of(Set.of(groups)))
                .groups()
                .orElseThrow();
    }
}

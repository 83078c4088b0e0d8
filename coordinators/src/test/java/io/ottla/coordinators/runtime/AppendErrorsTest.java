package io.ottla.coordinators.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class AppendErrorsTest {
    @Test
    void letsClientsTryAgainWhoseWritesWereTooLargeOnlyTogether() {
        assertThat(AppendErrors.forClients(Errors.MESSAGE_TOO_LARGE, 2)).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(AppendErrors.forClients(Errors.MESSAGE_TOO_LARGE, 1)).isEqualTo(Errors.UNKNOWN_SERVER_ERROR);
    }
}

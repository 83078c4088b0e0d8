package io.ottla.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class FailureMessagesTest {
    @Test
    void looksUnderTheWrappersOfAFailure() {
        Throwable wrapped =
                new ExecutionException(new KafkaException("outer", new TimeoutException("no answer\nat all")));

        assertThat(FailureMessages.of(wrapped))
                .isEqualTo("the broker did not answer in time (no answer; at all); see its log, or try again");
    }
}

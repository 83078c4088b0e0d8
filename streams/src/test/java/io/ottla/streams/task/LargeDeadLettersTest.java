package io.ottla.streams.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LargeDeadLettersTest {
    @ParameterizedTest
    @CsvSource({
        "1000000, true, SerializationException",
        "1047500, true, left out:",
        "1048500, false, left out with the value"
    })
    void aLetterFitsIntoARequest(int bytes, boolean hasValue, String trace, @TempDir Path folder) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.Long())).to("out");
        Map<String, Object> settings = Map.of(
                "deserialization.exception.handler",
                LogAndContinueExceptionHandler.class,
                "errors.dead.letter.queue.topic.name",
                "dead");
        try (RunningTask task = RunningTask.start(builder, folder, settings)) {
            task.pipe("in", "k", "x".repeat(bytes), 1);

            var letter = task.sentTo("dead").get(0);
            assertThat(letter.value() != null).isEqualTo(hasValue);
            assertThat(Utils.utf8(letter.headers()
                            .lastHeader("__streams.errors.stacktrace")
                            .value()))
                    .contains(trace);
        }
    }
}

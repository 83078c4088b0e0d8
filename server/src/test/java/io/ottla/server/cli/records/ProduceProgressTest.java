package io.ottla.server.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.server.cli.output.Console;
import java.io.InputStream;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;

class ProduceProgressTest {
    /** The producer answers in the batch's order, so a good record usually fails first. */
    @Test
    void aRefusedBatchIsExplainedByItsFirstWrongRecord() {
        var progress = new ProduceProgress(
                new Console(InputStream.nullInputStream(), System.out, System.err, false), "t", true, true);
        var bystander = new KafkaException("Failed to append record because it was part of a batch");
        var wrong = new InvalidRecordException("The value names no schema");
        progress.answered(1, 1, bystander);
        assertThat(progress.failure()).containsSame(bystander);
        progress.answered(2, 1, wrong);
        progress.answered(3, 1, bystander);
        progress.answered(4, 1, new InvalidRecordException("A later one"));
        assertThat(progress.failure()).containsSame(wrong);
        assertThat(progress.stoppedBy(wrong)).hasMessageStartingWith("line 2: ");
    }
}

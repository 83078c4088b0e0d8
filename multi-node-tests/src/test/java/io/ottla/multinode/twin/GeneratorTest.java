package io.ottla.multinode.twin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.Test;

/** What the seeds of the twin's short form cover. */
class GeneratorTest {
    private final List<Operation> all = LongStream.of(1, 3, 5)
            .mapToObj(Generator::operations)
            .flatMap(List::stream)
            .toList();

    @Test
    void aSeedGivesTheSameOperationsAgain() {
        assertThat(Generator.operations(7)).isEqualTo(Generator.operations(7)).isNotEqualTo(Generator.operations(8));
    }

    @Test
    void everyKindOfOperationOccurs() {
        assertThat(all.stream().<Class<?>>map(Operation::getClass)).contains(Operation.class.getPermittedSubclasses());
        assertThat(all).contains(new Operation.Restart(true), new Operation.Restart(false));
    }

    @Test
    void everyProducerAndCodecOccursWithValuesUpToOneMegabyte() {
        List<Operation.Produce> writes = all.stream()
                .filter(Operation.Produce.class::isInstance)
                .map(Operation.Produce.class::cast)
                .toList();

        assertThat(writes).extracting(Operation.Produce::writer).contains(Writer.values());
        assertThat(writes).extracting(write -> write.batch().codec()).contains(CompressionType.values());
        assertThat(writes).extracting(write -> write.batch().valueBytes()).contains(0, 1_000_000);
    }

    @Test
    void aBatchAtTheLimitHasExactlyThatSize() {
        for (int bytes : List.of(999, 1_000, 20_001, 1_048_588, 1_048_589)) {
            assertThat(Batch.ofSize(bytes, 1).sizeInBytes()).isEqualTo(bytes);
        }
    }
}

package io.ottla.records.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LineChecksumsTest {
    /** Lines that an earlier release has printed must keep their checksums. */
    @Test
    void numbersHaveTheTextThatTheJdkGivesThem() {
        DoubleStream.concat(
                        DoubleStream.of(
                                0,
                                0.5,
                                Double.MIN_VALUE,
                                Double.MIN_NORMAL,
                                Double.MAX_VALUE,
                                Double.NEGATIVE_INFINITY),
                        new Random(1).longs(100_000).mapToDouble(Double::longBitsToDouble))
                .forEach(value ->
                        assertThat(LineEdits.hex(DoubleNode.valueOf(value))).isEqualTo(Double.toHexString(value)));
        IntStream.range(-5_000, 5_000)
                .forEach(value ->
                        assertThat(LineEdits.hex(IntNode.valueOf(value))).isEqualTo(Double.toHexString(value)));
    }
}

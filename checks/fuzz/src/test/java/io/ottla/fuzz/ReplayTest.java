package io.ottla.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs each target's seeds and former findings, and some changed seeds, without the fuzzer. */
@Tag("system")
@Tag("part:security")
class ReplayTest {
    private static final int CHANGED_SEEDS = 150;

    static Set<String> targets() {
        return Fuzzer.TARGETS.keySet();
    }

    @ParameterizedTest
    @MethodSource("targets")
    void acceptsEverySeed(String name) throws Exception {
        FuzzTarget target = Fuzzer.TARGETS.get(name).call();
        List<byte[]> seeds = target.seeds();

        assertThat(seeds).isNotEmpty();
        for (int index = 0; index < seeds.size(); index++) {
            assertThat(Fuzzer.run(target, seeds.get(index)))
                    .as("seed %d of %s", index, name)
                    .isTrue();
        }
    }

    /** The short form of the search for growth. Large counts and lengths are what makes data expand. */
    @ParameterizedTest
    @ValueSource(strings = {"avro-data", "proto-data", "jsonschema-data", "samples", "conditions"})
    void changedSeedsStayWithinTheirBounds(String name) throws Exception {
        FuzzTarget target = Fuzzer.TARGETS.get(name).call();
        List<byte[]> seeds = target.seeds();
        Random random = new Random(1);
        for (int round = 0; round < CHANGED_SEEDS; round++) {
            byte[] seed = seeds.get(round % seeds.size());
            int from = seed.length - 1 - random.nextInt(random.nextBoolean() ? Math.min(12, seed.length) : seed.length);
            int to = Math.min(seed.length, from + 1 + random.nextInt(8));
            ByteArrayOutputStream input = new ByteArrayOutputStream();
            input.write(seed, 0, from);
            if (random.nextBoolean()) {
                input.write(new byte[] {(byte) 0xfe, (byte) 0xff, (byte) random.nextInt(128)});
            } else {
                IntStream.range(0, random.nextInt(1_500)).forEach(copy -> input.write(seed, from, to - from));
            }
            input.write(seed, to, seed.length - to);
            assertThat(catchThrowable(() -> Fuzzer.run(target, input.toByteArray())))
                    .as("round %d of %s", round, name)
                    .isNull();
        }
    }

    @TestFactory
    List<DynamicTest> formerFindingsStayMended() throws Exception {
        List<DynamicTest> tests = new ArrayList<>();
        for (String name : targets()) {
            FuzzTarget target = Fuzzer.TARGETS.get(name).call();
            Fuzzer.found(name)
                    .forEach((file, input) -> tests.add(dynamicTest(
                            name + "/" + file,
                            () -> assertThat(catchThrowable(() -> Fuzzer.run(target, input)))
                                    .as("found/%s/%s", name, file)
                                    .isNull())));
        }
        return tests;
    }

    @Test
    void aLargeAllocationIsAFinding() {
        FuzzTarget greedy = new FuzzTarget() {
            @Override
            public List<byte[]> seeds() {
                return List.of();
            }

            @Override
            public boolean accepts(byte[] input) {
                return Arrays.hashCode(new byte[input[0] << 20]) != 0;
            }
        };

        assertThatThrownBy(() -> Fuzzer.run(greedy, new byte[] {33})).hasMessageContaining("allocates");
    }
}

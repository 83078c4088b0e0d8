package io.ottla.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each target's seeds and former findings, without the fuzzer. */
class ReplayTest {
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

package io.ottla.limits.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.limits.heap.ReadMemory;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Safety rule X3. */
class SharesTest {
    @Test
    void aPrincipalThatIsAloneGetsTheLimitAndThoseAfterItShareTheReserve() {
        Shares shares = new Shares(500);

        assertThat(Stream.of("a", "b", "c", "a").map(principal -> takeAll(shares, principal)))
                .containsExactly(500, 125, 63, 0);
    }

    @Test
    void whatThePrincipalWithTheMostGivesBackGoesToTheOthers() {
        Shares shares = new Shares(8);
        takeAll(shares, "a");
        takeAll(shares, "b");

        shares.add("a", -2);

        assertThat(takeAll(shares, "a")).isZero();
        assertThat(takeAll(shares, "b")).isEqualTo(1);
    }

    @Test
    void aRecordBeyondTheMemoryPassesAloneAndLeavesTheOthersTheirReserve() {
        ReadMemory memory = new ReadMemory(10);
        ReadMemory.Account first = memory.account("a");

        assertThat(first.tryHold(50)).isTrue();

        assertThat(memory.account("a").tryHold(1)).isFalse();
        assertThat(memory.account("b").tryHold(50)).isFalse();
        assertThat(memory.isExhaustedFor("b")).isFalse();
        first.set(9);
        assertThat(memory.account("a").tryHold(1)).isTrue();
    }

    @Test
    void principalsTakeTurns() {
        FairQueue<String> queue = new FairQueue<>();
        Stream.of("a1", "a2", "a3", "b1", "c1", "b2").forEach(item -> queue.add(item.substring(0, 1), item));

        assertThat(Stream.generate(() -> queue.poll(principal -> !principal.equals("c")))
                        .takeWhile(Objects::nonNull))
                .containsExactly("a1", "b1", "a2", "b2", "a3");
        assertThat(queue.isEmpty()).isFalse();
    }

    private static int takeAll(Shares shares, String principal) {
        int taken = 0;
        while (shares.tryTake(principal)) {
            taken++;
        }
        return taken;
    }
}

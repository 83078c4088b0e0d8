package io.ottla.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeadBudgetTest {
    private static final int HOARDED_BYTES = 170_000;

    private final HeadBudget budget = new HeadBudget(() -> 0);
    private final List<String> evicted = new ArrayList<>();

    private final class Head implements HeadBudget.Holder {
        private final String address;

        Head(String address) {
            this.address = address;
        }

        @Override
        public String address() {
            return address;
        }

        @Override
        public void evict() {
            evicted.add(address);
        }
    }

    @Test
    void manySmallerHeadsOfOneAddressGiveWayToTheLargestOfAnother() {
        for (long held = HOARDED_BYTES; held <= HeadBudget.PORT_BYTES; held += HOARDED_BYTES) {
            budget.hold(new Head("hoarder"), HOARDED_BYTES);
        }
        assertThat(evicted).isEmpty();

        budget.hold(new Head("user"), 256 << 10);

        assertThat(evicted).isNotEmpty().containsOnly("hoarder");
    }
}

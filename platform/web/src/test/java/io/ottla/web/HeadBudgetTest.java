package io.ottla.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class HeadBudgetTest {
    private static final int HOARDED_BYTES = 170_000;

    private long nanos;
    private final HeadBudget budget = new HeadBudget(() -> nanos);
    private final List<String> evicted = new ArrayList<>();

    private final class Head implements HeadBudget.Holder {
        private final String address;

        private final String name;

        Head(String address) {
            this(address, address);
        }

        Head(String address, String name) {
            this.address = address;
            this.name = name;
        }

        @Override
        public boolean isWorking() {
            return name.equals("stream");
        }

        @Override
        public String address() {
            return address;
        }

        @Override
        public void evict() {
            evicted.add(name);
        }
    }

    @Test
    void manySmallerHeadsOfOneAddressGiveWayToTheLargestOfAnother() {
        fill(HeadBudget.PORT_BYTES, number -> new Head("hoarder"));
        assertThat(evicted).isEmpty();

        budget.hold(new Head("user"), 256 << 10);

        assertThat(evicted).isNotEmpty().containsOnly("hoarder");
    }

    @Test
    void stalledHeadsGiveWayToALargerOneThatArrivesFromTheSameAddress() {
        fill(HeadBudget.PORT_BYTES, number -> new Head("proxy", "hoarder"));
        nanos += TimeUnit.SECONDS.toNanos(1);

        budget.hold(new Head("proxy", "user"), 256 << 10);

        assertThat(evicted).isNotEmpty().containsOnly("hoarder");
    }

    @Test
    void unfinishedHeadsOfManyAddressesGiveWayBeforeTheStreamsOfOne() {
        fill(HeadBudget.PORT_BYTES / 2, number -> new Head("proxy", "stream"));

        fill(HeadBudget.PORT_BYTES, number -> new Head("address-" + number, "hoarder"));

        assertThat(evicted).isNotEmpty().containsOnly("hoarder");
    }

    @Test
    void streamsLeaveRoomForArrivingHeads() {
        fill(HeadBudget.PORT_BYTES, number -> new Head("proxy", "stream"));

        budget.hold(new Head("user"), 256 << 10);

        assertThat(evicted).isNotEmpty().containsOnly("stream");
    }

    private void fill(long bytes, LongFunction<Head> heads) {
        for (long number = 0; number < bytes / HOARDED_BYTES; number++) {
            budget.hold(heads.apply(number), HOARDED_BYTES);
        }
    }
}

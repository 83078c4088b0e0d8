package io.ottla.connect.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.connect.offsets.state.SourceProgress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HeldRecordsTest {
    private final SourceProgress<Map<String, ?>, Map<String, ?>> progress = new SourceProgress<>();
    private final HeldRecords held = new HeldRecords(progress);

    @Test
    void theWaitOfHeldRecordsEndsAtARetryAndBeginsAnewWithTheNextRecords() {
        pollASharedOffset(0);
        assertThat(held.waitsSince(0)).isTrue();

        held.retrying();
        assertThat(held.waitsSince(60_000)).isFalse();

        pollASharedOffset(70_000);
        assertThat(held.waitsSince(69_999)).isFalse();
        assertThat(held.waitsSince(70_000)).isTrue();
    }

    private void pollASharedOffset(long nowMs) {
        var tickets = List.of(progress.submit(Map.of(), Map.of("at", 1)), progress.submit(Map.of(), Map.of("at", 1)));
        held.polled(tickets, nowMs);
        tickets.forEach(_ -> held.add(progress::acknowledge, 1, nowMs));
    }
}

package io.ottla.protocol.api.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class PendingMarkersTest {
    private final AtomicInteger responses = new AtomicInteger();
    private final List<Runnable> timers = new ArrayList<>();
    private final PendingMarkers markers = new PendingMarkers(responses::incrementAndGet);
    private final WritableTxnMarkerPartitionResult fast = new WritableTxnMarkerPartitionResult();
    private final WritableTxnMarkerPartitionResult slow = new WritableTxnMarkerPartitionResult();

    @Test
    void timesOutOnlyTheUnfinishedPartitionAndIgnoresItsLateOutcome() {
        Reply<Errors> late = start();

        timers.get(0).run();
        late.complete(Errors.NONE);

        assertThat(responses).hasValue(1);
        assertThat(fast.errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(slow.errorCode()).isEqualTo(Errors.REQUEST_TIMED_OUT.code());
    }

    @Test
    void respondsWithTheLastOutcomeAndCancelsTheTimeout() {
        start().complete(Errors.NONE);

        assertThat(responses).hasValue(1);
        assertThat(slow.errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(timers).isEmpty();
    }

    private Reply<Errors> start() {
        markers.add(fast).complete(Errors.NONE);
        Reply<Errors> unfinished = markers.add(slow);
        markers.allAdded((task, delayMs) -> {
            timers.add(task);
            return timers::clear;
        });
        assertThat(responses).hasValue(0);
        return unfinished;
    }
}

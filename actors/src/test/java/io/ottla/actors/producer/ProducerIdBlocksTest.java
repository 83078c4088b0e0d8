package io.ottla.actors.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ProducerIdBlocksTest {

    @Test
    void takesFurtherBlocksAfterAnAnswerThatCameAtOnce() {
        AtomicLong unallocated = new AtomicLong();
        ProducerIdBlocks ids = new ProducerIdBlocks(
                () -> CompletableFuture.completedFuture(
                        new Controller.ProducerIdsAllocated(Errors.NONE, unallocated.getAndAdd(1_000), 1_000)),
                unallocated::get);
        for (long expected = 0; expected < 3_000; expected++) {
            assertThat(ids.next().toCompletableFuture().join()).isEqualTo(expected);
        }
    }
}

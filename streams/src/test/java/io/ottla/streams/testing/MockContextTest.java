package io.ottla.streams.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.kafka.streams.processor.To;
import org.apache.kafka.streams.processor.api.MockProcessorContext;
import org.junit.jupiter.api.Test;

class MockContextTest {
    @Test
    void aClockMustBeSetBeforeItIsRead() {
        var context = new MockProcessorContext<Void, Void>();
        assertThatThrownBy(context::currentSystemTimeMs).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(context::currentStreamTimeMs).isInstanceOf(IllegalStateException.class);
        context.setCurrentSystemTimeMs(5);
        assertThat(context.currentSystemTimeMs()).isEqualTo(5);
    }

    @SuppressWarnings("deprecation")
    @Test
    void theContextForTransformersRecordsChildrenAndTimestamps() {
        var context = new org.apache.kafka.streams.processor.MockProcessorContext();
        assertThatThrownBy(context::timestamp).isInstanceOf(IllegalStateException.class);
        context.setRecordTimestamp(7);
        context.forward("key", "for all");
        context.forward("key", "for one", To.child("one").withTimestamp(9));
        assertThat(context.forwarded("other")).hasSize(1);
        assertThat(context.forwarded("one").get(0).timestamp()).isEqualTo(7);
        assertThat(context.forwarded("one").get(1).timestamp()).isEqualTo(9);
    }
}

package io.ottla.storage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BatchIdentityTest {
    private final BatchIdentity written = new BatchIdentity(10, 19, 3, 7, 10, false, 111);

    @Test
    void otherRecordsAtTheSameOffsetsContradictABatch() {
        assertThat(written.contradicts(new BatchIdentity(10, 19, 3, 7, 10, false, 222)))
                .as("other bytes")
                .isTrue();
        assertThat(written.contradicts(new BatchIdentity(10, 10, 3, 7, 1, false, 222)))
                .as("shorter")
                .isTrue();
        assertThat(written.contradicts(new BatchIdentity(10, 19, 3, 8, 4, true, 222)))
                .as("of another producer")
                .isTrue();
    }

    @Test
    void whatCompactionLeavesOfABatchDoesNotContradictIt() {
        assertThat(written.contradicts(written)).isFalse();
        assertThat(written.contradicts(new BatchIdentity(10, 19, 3, 7, 4, false, 222)))
                .as("fewer records")
                .isFalse();
        assertThat(written.contradicts(new BatchIdentity(10, 19, 3, 7, 10, true, 222)))
                .as("a delete horizon")
                .isFalse();
        assertThat(written.contradicts(new BatchIdentity(0, 29, 3, -1, 0, false, 222)))
                .as("no records")
                .isFalse();
        assertThat(written.contradicts(new BatchIdentity(20, 29, 3, 7, 10, false, 222)))
                .as("only the next batch")
                .isFalse();
    }
}

package io.ottla.connect.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RewindsTest {
    private final Rewinds<String> rewinds = new Rewinds<>();

    @Test
    void onlyASecondRewindToTheSameRecordsCountsUntilACommit() {
        rewinds.seek("a", 10, 50, 1);
        rewinds.seek("a", 20, 50, 2);
        rewinds.seek("a", 20, 20, 3);
        assertThat(rewinds.repeatedSince(0)).isFalse();

        rewinds.seek("a", 20, 60, 4);
        assertThat(rewinds.repeatedSince(4)).isTrue();
        assertThat(rewinds.repeatedSince(5)).isFalse();

        rewinds.forget("a");
        assertThat(rewinds.repeatedSince(0)).isFalse();
    }
}

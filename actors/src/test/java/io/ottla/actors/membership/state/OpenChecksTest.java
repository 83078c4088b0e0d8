package io.ottla.actors.membership.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.membership.state.OpenChecks.Word;
import org.junit.jupiter.api.Test;

class OpenChecksTest {
    private static final long MEMBER = 7;
    private static final long OTHER = 8;

    private final OpenChecks<String> checks = new OpenChecks<>();

    @Test
    void aMemberWhoseAnswersTakeLongerThanACheckIsMissedOnlyOnce() {
        long first = checks.begin("first", MEMBER, OpenChecks.CHECK_TIMEOUT_MS).orElseThrow();
        assertThat(checks.timedOut(first, 800)).contains(new Word<>("first", false));
        long second = checks.begin("second", MEMBER, 1_000 + OpenChecks.CHECK_TIMEOUT_MS)
                .orElseThrow();
        long ofOther = checks.begin("of another member", OTHER, 1_000 + OpenChecks.CHECK_TIMEOUT_MS)
                .orElseThrow();

        assertThat(checks.answered(first, MEMBER)).containsExactly(new Word<>("second", true));
        assertThat(checks.timedOut(second, 1_800)).isEmpty();
        assertThat(checks.timedOut(ofOther, 1_800)).contains(new Word<>("of another member", false));
    }

    @Test
    void aVoterThatStoodStillSaysNothing() {
        long number =
                checks.begin("question", MEMBER, OpenChecks.CHECK_TIMEOUT_MS).orElseThrow();

        assertThat(checks.timedOut(number, 1_101)).isEmpty();
    }

    @Test
    void anotherIncarnationOrAClosedPortIsNoAnswer() {
        long replaced =
                checks.begin("replaced", MEMBER, OpenChecks.CHECK_TIMEOUT_MS).orElseThrow();
        long closed =
                checks.begin("closed", MEMBER, OpenChecks.CHECK_TIMEOUT_MS).orElseThrow();

        assertThat(checks.answered(replaced, OTHER)).containsExactly(new Word<>("replaced", false));
        assertThat(checks.gone(closed)).contains(new Word<>("closed", false));
    }
}

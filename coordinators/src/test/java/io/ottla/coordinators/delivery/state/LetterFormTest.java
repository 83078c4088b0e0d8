package io.ottla.coordinators.delivery.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.delivery.state.LetterForm.Size;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class LetterFormTest {
    @Test
    void lettersThatAreTooLargeGoAloneAndThenBare() {
        LetterForm one =
                LetterForm.FIRST.after(Errors.MESSAGE_TOO_LARGE, 20, false).orElseThrow();
        LetterForm bare = one.after(Errors.RECORD_LIST_TOO_LARGE, 1, false).orElseThrow();

        assertThat(one).isEqualTo(new LetterForm(Size.ONE, false));
        assertThat(bare).isEqualTo(new LetterForm(Size.BARE, false));
        assertThat(bare.after(Errors.MESSAGE_TOO_LARGE, 1, false)).isEmpty();
    }

    @Test
    void keysAreTriedOnceAndKept() {
        LetterForm keyed = new LetterForm(Size.BARE, false)
                .after(Errors.INVALID_RECORD, 1, false)
                .orElseThrow();

        assertThat(keyed.after(Errors.INVALID_RECORD, 1, false)).isEmpty();
        assertThat(keyed.anew()).isEqualTo(new LetterForm(Size.MANY, true));
    }

    @Test
    void otherAnswersAreNotAboutTheForm() {
        assertThat(LetterForm.FIRST.after(Errors.NONE, 20, false)).isEmpty();
        assertThat(LetterForm.FIRST.after(Errors.NOT_ENOUGH_REPLICAS, 20, false))
                .isEmpty();
    }

    @Test
    void aLetterThatMustBeWholeIsNeverBare() {
        LetterForm one =
                LetterForm.FIRST.after(Errors.MESSAGE_TOO_LARGE, 20, true).orElseThrow();

        assertThat(one.after(Errors.MESSAGE_TOO_LARGE, 1, true)).isEmpty();
    }
}

package io.ottla.limits.logging;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.limits.logging.AuditLog.Change;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class AuditLogTest {
    private static final AuditLog.Author ALICE = new AuditLog.Author("User:alice", "10.0.0.7 cli");

    @Test
    void aLineNamesWhoChangedWhat() {
        Change change = new Change("ChangeTopicSettings", "orders")
                .with("a", 5)
                .with("b", null)
                .withHidden("c");

        assertThat(AuditLog.line(ALICE, "made", change))
                .isEqualTo("Principal = \"User:alice\" through = \"10.0.0.7 cli\" made change = ChangeTopicSettings"
                        + " on resource = \"orders\" with a=\"5\", b=(removed), c=(hidden)");
    }

    @Test
    void noTextEndsTheLineOrItsField() {
        String alphabet = "a =,\"\\\n\r\0\033" + (char) 0x85 + (char) 0x2028 + (char) 0x2029 + (char) 0x202e;
        String quoted = "\"(?:[a =,?]|\\\\[\"\\\\])*\"";
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            String text = " "
                    + random.ints(random.nextInt(8), 0, alphabet.length())
                            .mapToObj(at -> alphabet.substring(at, at + 1))
                            .collect(Collectors.joining());

            assertThat(AuditLog.line(new AuditLog.Author(text, text), "made", new Change("X", text).with(text, text)))
                    .matches("Principal = Q through = Q made change = X on resource = Q with Q=Q".replace("Q", quoted));
        }
    }

    @Test
    void aLineIsBoundedAndSaysWhatItLeavesOut() {
        String huge = "x".repeat(32_000);
        Change change = new Change("X", huge);
        for (int detail = 0; detail < 100; detail++) {
            change.with(huge, huge);
        }

        assertThat(AuditLog.line(new AuditLog.Author(huge, huge), "made", change))
                .hasSizeLessThan(AuditLog.MAX_DETAILS_CHARS + 6 * AuditLog.MAX_NAME_CHARS)
                .endsWith("x\"... and 92 more");
    }
}

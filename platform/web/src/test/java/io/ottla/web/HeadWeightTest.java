package io.ottla.web;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeadWeightTest {
    private final HeadWeight weight = new HeadWeight();

    @Test
    void aPositionAndRepeatedHeadsWeighLittle() {
        String position = "9999:123456789,".repeat(13_000);
        for (int i = 0; i < 10; i++) {
            assertThat(read("GET /a?from=" + position + " HTTP/1.1\r\nHost: a\r\nLast-Event-ID: " + position
                            + "\r\n\r\n"))
                    .isTrue();
        }

        assertThat(weight.bytes()).isLessThan(2_000);
    }

    @Test
    void newHeaderNamesAddUp() {
        for (int i = 0; i < 1_000; i++) {
            read("GET / HTTP/1.1\r\nName-" + i + ":x\r\n\r\n");
        }

        assertThat(weight.bytes()).isBetween(64L << 10, 100L << 10);
    }

    @Test
    void refusesAHeadWithTooManyItems() {
        assertThat(read("GET / HTTP/1.1\r\nAccept:" + "a,".repeat((int) HeadWeight.MAX_ITEMS - 2)))
                .isTrue();
        assertThat(read("GET / HTTP/1.1\r\nAccept:" + "a,".repeat((int) HeadWeight.MAX_ITEMS)))
                .isFalse();
    }

    private boolean read(String head) {
        boolean fits = true;
        for (byte next : head.getBytes(US_ASCII)) {
            fits &= weight.read(next);
        }
        weight.endHead();
        return fits;
    }
}

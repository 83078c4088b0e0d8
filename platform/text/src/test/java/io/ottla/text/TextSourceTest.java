package io.ottla.text;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TextSourceTest {
    @Test
    void timesOutABodyThatGivesOneChunkASecond() {
        AtomicLong nanos = new AtomicLong();
        InputStream body = new ByteArrayInputStream(new byte[500_000]);

        assertThatThrownBy(() -> TextSource.readBounded(body, () -> nanos.addAndGet(1_000_000_000L)))
                .hasMessageContaining("timed out");
    }
}

package io.ottla.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SendBuffersTest {
    @Test
    void aFewStreamsKeepTheSystemsBufferAndAllTogetherAreBounded() {
        long granted = 0;
        int large = 0;
        for (int stream = 0; stream < 4_096; stream++) {
            int bytes = SendBuffers.forNextStream(granted);
            large += bytes == SendBuffers.SYSTEM_BYTES ? 1 : 0;
            granted += bytes;
        }

        assertThat(large).isEqualTo(8);
        assertThat(granted).isLessThan(224L << 20);
    }
}

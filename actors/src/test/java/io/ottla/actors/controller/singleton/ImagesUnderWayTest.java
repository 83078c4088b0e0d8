package io.ottla.actors.controller.singleton;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ImagesUnderWayTest {
    private static final UUID PROCESS = new UUID(0, 1);
    private static final int PIECES = 300;
    private static final long ARRIVES_MS = PIECES * ImagesUnderWay.MS_FOR_PIECE;

    private final ImagesUnderWay images = new ImagesUnderWay();

    @Test
    void anImageIsNotSentAgainBeforeItCanHaveArrived() {
        assertThat(images.begin(1, PROCESS, PIECES, 0)).isTrue();
        assertThat(images.begin(1, PROCESS, PIECES, ARRIVES_MS - 1)).isFalse();
        assertThat(images.begin(2, PROCESS, PIECES, 1)).isTrue();

        assertThat(images.begin(1, PROCESS, PIECES, ARRIVES_MS)).isTrue();
    }

    @Test
    void aBrokerThatWasStartedAgainOrRegisteredAnewIsSentOneAtOnce() {
        images.begin(1, PROCESS, PIECES, 0);
        images.begin(2, PROCESS, PIECES, 0);

        assertThat(images.begin(1, new UUID(0, 2), PIECES, 1)).isTrue();
        images.keep(Set.of(1));
        assertThat(images.begin(2, PROCESS, PIECES, 1)).isTrue();
    }
}

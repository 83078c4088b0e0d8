package io.ottla.web.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import akka.NotUsed;
import akka.actor.ActorSystem;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StreamGuardTest {
    private final ActorSystem system = ActorSystem.create();

    @AfterEach
    void stop() {
        system.terminate();
    }

    @Test
    void aDownloadFailsAfterItsErrorLine() throws Exception {
        assertThat(text(StreamGuard.endLines(HttpError.of(401, "revoked"))))
                .contains("revoked")
                .endsWith("}\naborted");
    }

    @Test
    void theErrorEventIsSeparateFromACutEvent() throws Exception {
        assertThat("data: {\"par" + text(StreamGuard.endEvents(HttpError.of(401, "revoked"))))
                .startsWith("data: {\"par\nevent: incomplete\n\nevent: error\ndata: {")
                .endsWith("}\n\n");
    }

    private String text(Source<ByteString, NotUsed> ending) throws Exception {
        List<String> pieces = ending.map(ByteString::utf8String)
                .recover(HttpError.class, () -> "aborted")
                .runWith(Sink.<String>seq(), system)
                .toCompletableFuture()
                .get(1, TimeUnit.MINUTES);
        return String.join("", pieces);
    }
}

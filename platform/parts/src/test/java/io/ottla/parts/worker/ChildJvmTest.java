package io.ottla.parts.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.web.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs real child JVMs. */
@Timeout(120)
class ChildJvmTest {
    private record Echo(long id, JsonNode value) implements PipeMessage {}

    private record Chatter() implements PipeMessage {
        @Override
        public boolean showsLife() {
            return false;
        }
    }

    /** Replies to each request, after output that is no message. */
    public static void main(String[] arguments) {
        Pipe node = Pipe.toNode();
        node.read(message -> {
            if (message instanceof Echo echo) {
                node.write("native output\n{\"@class\":\"cut off".getBytes(UTF_8));
                node.send(new PipeMessage.Reply(echo.id(), 200, echo.value()));
            } else if (message instanceof Chatter) {
                var unused = Executors.newSingleThreadScheduledExecutor(work -> Threads.daemon("chatter", work))
                        .scheduleAtFixedRate(() -> node.send(message), 0, 50, TimeUnit.MILLISECONDS);
            }
        });
    }

    @Test
    void repliesPassOtherOutputAndFailAfterTheExit() throws Exception {
        ChildJvm child = start(ChildJvm.SILENCE_LIMIT);
        JsonNode value =
                Json.object().put("text", "line\n\u00fc".repeat(100_000)).put("rate", 0.5);
        assertThat(child.pipe().ask(id -> new Echo(id, value)).body()).isEqualTo(value);
        child.stop().join();
        child.awaitExit();
        assertThat(child.exitReason()).isEqualTo("exited with code 0");
        assertThat(child.pipe().ask(id -> new Echo(id, value)).status()).isEqualTo(500);
    }

    @Test
    void onlyAChildThatIsNotIdleIsKilledForItsSilence() throws Exception {
        ChildJvm idle = start(Duration.ofSeconds(1));
        idle.setIdle(true);
        ChildJvm busy = start(Duration.ofSeconds(3));
        busy.awaitExit();
        assertThat(busy.wasHung()).isTrue();
        assertThat(idle.hasExited()).isFalse();
        idle.setIdle(false);
        idle.awaitExit();
        assertThat(idle.wasHung()).isTrue();
    }

    @Test
    void messagesOfASideThreadDoNotEndTheSilence() throws Exception {
        CountDownLatch heard = new CountDownLatch(1);
        ChildJvm child = start(Duration.ofSeconds(1), (message, pipe) -> heard.countDown());
        child.setIdle(true);
        child.pipe().send(new Chatter());
        heard.await();
        child.setIdle(false);
        child.awaitExit();
        assertThat(child.wasHung()).isTrue();
    }

    @Test
    void aJvmThatRefusesToStartSaysWhy() throws Exception {
        var command = new ChildJvm.Command(
                "echo",
                ChildJvmTest.class.getName(),
                List.of("-XX:+NoSuchOption"),
                Duration.ofSeconds(30),
                ChildJvm.SILENCE_LIMIT);
        ChildJvm child = ChildJvm.start(command, (message, pipe) -> {});
        child.awaitExit();
        assertThat(child.failedToStart()).isTrue();
        assertThat(child.exitReason()).startsWith("cannot start: Unrecognized VM option 'NoSuchOption'");
    }

    private static ChildJvm start(Duration silenceLimit) throws IOException {
        return start(silenceLimit, (message, pipe) -> {});
    }

    private static ChildJvm start(Duration silenceLimit, BiConsumer<PipeMessage, Pipe> receiver) throws IOException {
        var command = new ChildJvm.Command(
                "echo", ChildJvmTest.class.getName(), List.of("-Xmx48m"), Duration.ofSeconds(30), silenceLimit);
        return ChildJvm.start(command, receiver);
    }
}

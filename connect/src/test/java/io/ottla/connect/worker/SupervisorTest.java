package io.ottla.connect.worker;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.Assignment;
import io.ottla.connect.state.Target;
import io.ottla.connect.state.Unit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class SupervisorTest {
    private static final ActorTestKit KIT = ActorTestKit.create();

    private final BlockingQueue<Attempt> started = new LinkedBlockingQueue<>();
    private final BlockingQueue<Message> sent = new LinkedBlockingQueue<>();
    private final CompletableFuture<String> processEnd = new CompletableFuture<>();
    private volatile boolean isSink;

    /** A plugin that ignores stop. A sink ignores its interrupt too. */
    private final class Attempt implements Run {
        final CompletableFuture<String> end = new CompletableFuture<>();
        final CompletableFuture<String> interrupt = new CompletableFuture<>();

        @Override
        public void run() {
            started.add(this);
            throw new NoClassDefFoundError(end.join());
        }

        @Override
        public void pause() {}

        @Override
        public void resume() {}

        @Override
        public void stop() {}

        @Override
        public void abandon() {
            (isSink ? interrupt : end).complete("abandoned");
        }

        @Override
        public boolean mayOverwrite() {
            return isSink;
        }

        @Override
        public String version() {
            return "1";
        }
    }

    @AfterAll
    static void shutDown() {
        KIT.shutdownTestKit();
    }

    @Test
    void releasesALostTaskThatHasAlreadyEnded() throws InterruptedException {
        Unit unit = new Unit("c", 0);
        spawn(0).tell(new Supervisor.Abandon(List.of(unit)));
        assertThat(sent.poll(60, TimeUnit.SECONDS)).isEqualTo(new Message.Released(unit));
    }

    @Test
    void abandonsALostTaskWithoutAStop() throws InterruptedException {
        ActorRef<Supervisor.Command> supervisor = spawn(0);
        supervisor.tell(assign(1));
        Attempt lost = next();
        supervisor.tell(new Supervisor.Abandon(List.of(new Unit("c", 0))));
        assertThat(lost.end).succeedsWithin(Duration.ofSeconds(60)).isEqualTo("abandoned");
    }

    @Test
    void restartsAFailedTaskAndAbandonsABlockedOneBeforeItsSuccessorStarts() throws InterruptedException {
        ActorRef<Supervisor.Command> supervisor = spawn(1);
        supervisor.tell(assign(1));
        next().end.complete("Missing");
        Attempt blocked = next();
        supervisor.tell(assign(2));
        assertThat(next().end).isNotDone();
        assertThat(blocked.end).isCompletedWithValue("abandoned");
    }

    @Test
    void aBlockedSinkIsReleasedOnlyWhenItsThreadOrItsProcessEnds() throws InterruptedException {
        isSink = true;
        ActorRef<Supervisor.Command> supervisor = spawn(0);
        supervisor.tell(assign(1));
        Attempt blocked = next();
        supervisor.tell(assign(2));

        assertThat(processEnd).succeedsWithin(Duration.ofSeconds(20));
        assertThat(blocked.interrupt).isDone();
        assertThat(sent).noneMatch(Message.Released.class::isInstance);
        assertThat(started).isEmpty();

        blocked.end.complete("returned");
        next().end.complete("done");
        assertThat(sent).contains(new Message.Released(new Unit("c", 0)));
    }

    private ActorRef<Supervisor.Command> spawn(long backoffMs) {
        return KIT.spawn(Supervisor.create(new UnitActor.Environment(
                new Message.Start(Map.of(), backoffMs, 10, 10),
                (assignment, onState) -> new Attempt(),
                sent::add,
                new ConcurrentHashMap<>(),
                Duration.ofMillis(10),
                () -> processEnd.complete("ended"))));
    }

    private Attempt next() throws InterruptedException {
        return Objects.requireNonNull(started.poll(30, TimeUnit.SECONDS), "no attempt started");
    }

    private static Supervisor.Assign assign(long version) {
        return new Supervisor.Assign(
                List.of(new Assignment(new Unit("c", 0), version, 0, Target.STARTED, Map.of(), Map.of())));
    }
}

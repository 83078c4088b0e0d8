package io.ottla.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.node.BrokerNode;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** SIGTERM and the testkit cancel a start by an interrupt. It hits another call to Akka in each repetition. */
@Timeout(120)
class InterruptedStartTest {
    @RepeatedTest(12)
    void aStartThatIsInterruptedAmongItsActorsServesOrFailsCleanly(@TempDir Path folder) throws InterruptedException {
        FutureTask<Node> start =
                new FutureTask<>(() -> Node.start(NodeOptions.dev(folder).withPorts(0, 0, 0)));
        Thread starter = new Thread(start, "starter");
        starter.start();
        while (!start.isDone() && !isCreatingActors(starter)) {
            starter.join(1);
        }

        starter.interrupt();

        try {
            start.get().kill();
        } catch (ExecutionException failed) {
            assertThat(failed).hasCauseInstanceOf(StartFailure.class);
        }
    }

    private static boolean isCreatingActors(Thread starter) {
        return Arrays.stream(starter.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(BrokerNode.class.getName()));
    }
}

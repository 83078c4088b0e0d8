package io.ottla.server.folders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.node.BrokerNode;
import io.ottla.server.Node;
import io.ottla.server.lifecycle.NodeResources;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.NodeOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SIGTERM and the testkit cancel a start by an interrupt. It hits another call to Akka in each repetition. */
@Tag("nodes")
@Tag("part:broker")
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
        assertReleased(folder);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeThatIsEndedOnAnInterruptedThreadReleasesEverything(boolean kill, @TempDir Path folder) {
        Node node = Node.start(NodeOptions.dev(folder).onFreePorts());

        Thread.currentThread().interrupt();
        try {
            (kill ? (Runnable) node::kill : (Runnable) node::close).run();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertReleased(folder);
        Node.start(node.options()).kill();
    }

    @Test
    void anErrorInOnePartDoesNotKeepTheOthersOpen() {
        List<String> closed = new ArrayList<>();
        NodeResources resources = new NodeResources();
        resources.add(() -> closed.add("disks"));
        resources.add(() -> {
            throw new NoClassDefFoundError("part");
        });

        assertThatThrownBy(resources::close).hasRootCauseMessage("part");
        assertThat(closed).containsExactly("disks");
    }

    private static void assertReleased(Path folder) {
        FolderLock.take(folder.resolve("quorum")).close();
        FolderLock.take(folder.resolve("data")).close();
    }

    private static boolean isCreatingActors(Thread starter) {
        return Arrays.stream(starter.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(BrokerNode.class.getName()));
    }
}

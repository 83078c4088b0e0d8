package io.ottla.actors.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.node.NodeConfig;
import io.ottla.actors.remote.NodeActors;
import io.ottla.actors.remote.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that cannot write down who the others are does all else as before, and writes them down when it can. */
@Tag("nodes")
@Tag("part:cluster")
class MemberOnFullDiskTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path root;

    private final List<ActorSystem<Void>> systems = new ArrayList<>();
    private Optional<KnownVoters> voters = Optional.empty();

    @AfterEach
    void end() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> get(system.getWhenTerminated()));
    }

    @Test
    void theOldestMemberLetsOthersInThoughItsDiskIsFull() throws IOException {
        Path folder = root.resolve("node-1");
        // What the file is written to first is a folder: it fails as on a full disk, whatever the user's rights.
        Path obstacle = Files.createDirectories(folder.resolve("members.json.next"));
        NodeAddress oldest = member(1, List.of(), 1);

        member(2, List.of(oldest), 0);
        member(3, List.of(oldest), 0);

        assertThat(folder.resolve("members.json")).doesNotExist();
        Files.delete(obstacle);
        Awaitility.await().atMost(PATIENCE).until(() -> Files.exists(folder.resolve("members.json")));
    }

    /** Starts a node and waits until it is a full member. */
    private NodeAddress member(int nodeId, List<NodeAddress> join, int expected) {
        Path folder = root.resolve("node-" + nodeId);
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                NodeActors.SYSTEM_NAME,
                ConfigFactory.parseString("akka.loglevel = WARNING\nottla.journal.format-alone = off")
                        .withFallback(NodeConfig.of("127.0.0.1", 0, folder, 1)));
        systems.add(system);
        Membership membership = Membership.start(
                system, new MembershipSettings(folder, join, expected, Optional.of(nodeId), Optional.empty()));
        Admission admission = get(membership.admitted());
        voters = voters.or(admission::firstVoters);
        membership.enter(new JournalOf(voters, admission.directoryId()));
        get(membership.entered());
        return membership.address();
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture()
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /** A journal that knows of voters and of nothing else. */
    private record JournalOf(Optional<KnownVoters> knownVoters, UUID directoryId) implements JournalView {
        @Override
        public void recovered(KnownVoters voters) {}

        @Override
        public void peers(Collection<NodeAddress> addresses) {}
    }
}

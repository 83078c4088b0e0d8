package io.ottla.http.rest.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.clients.ClusterClients;
import io.ottla.http.rest.member.state.Interest;
import io.ottla.http.rest.member.state.MemberDescriptor;
import io.ottla.http.rest.member.state.MemberId;
import io.ottla.http.rest.member.state.MemberSettings;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.testkit.OttlaCluster;
import io.ottla.testkit.OttlaTest;
import io.ottla.web.peer.NodeKey;
import io.ottla.web.peer.PeerNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("part:http")
@OttlaTest
class MemberDirectoryTest {
    private static final MemberDescriptor MEMBER =
            new MemberDescriptor(new MemberId("group", "busy"), 1, 1, MemberSettings.share(), new Interest.None());

    private final CompletableFuture<Boolean> suspended = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();

    private record Peers(int ownId, NodeKey key) implements PeerNodes {
        @Override
        public NodeKey callKey(int nodeId) {
            return key();
        }

        @Override
        public void onNewKey(Runnable signAgain) {
            // The key never changes.
        }

        @Override
        public CompletionStage<String> url(int nodeId) {
            throw new AssertionError("the directory calls no other node");
        }
    }

    @Test
    void aSuspendedNodeReadsRenewalsBeforeItExpiresMembers(OttlaCluster cluster) throws Exception {
        RestSettings settings =
                RestSettings.of(ClusterClients.anonymous(cluster.bootstrapServers()), new Peers(1, NodeKey.random()));
        try (MemberDirectory owner = new MemberDirectory(settings, Runnable::run, (id, outcome) -> {});
                MemberDirectory other = new MemberDirectory(settings, Runnable::run, (id, outcome) -> suspend())) {
            result(other.find(MEMBER.id()));
            result(owner.put(MEMBER));
            result(suspended);
            result(owner.put(MEMBER));

            CompletionStage<List<MemberId>> expired = other.notRenewedFor(Duration.ZERO);
            assertThat(expired.toCompletableFuture().isDone()).isFalse();
            resumed.complete(true);

            List<MemberId> members = result(expired);
            assertThat(members).isEmpty();
        } finally {
            resumed.complete(true);
        }
    }

    /** Holds the thread that follows the topic. */
    private void suspend() {
        suspended.complete(true);
        resumed.join();
    }

    private static <T> T result(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}

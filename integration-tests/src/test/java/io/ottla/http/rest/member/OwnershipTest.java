package io.ottla.http.rest.member;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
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
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

@OttlaTest
class OwnershipTest {
    private static final MemberDescriptor IDLE =
            new MemberDescriptor(new MemberId("group", "idle"), 1, 1, MemberSettings.share(), new Interest.None());

    private static final class Peers implements PeerNodes {
        private volatile NodeKey key = NodeKey.random();
        private Runnable signAgain = () -> {};

        @Override
        public int ownId() {
            return 1;
        }

        @Override
        public NodeKey key() {
            return key;
        }

        @Override
        public NodeKey callKey(int nodeId) {
            return key;
        }

        @Override
        public void onNewKey(Runnable task) {
            signAgain = task;
        }

        @Override
        public CompletionStage<String> url(int nodeId) {
            throw new AssertionError("no other node is called");
        }

        void replaceKey() {
            NodeKey next = NodeKey.random();
            key = next.alsoAccepting(List.of(key));
            signAgain.run();
            key = next;
        }
    }

    @Test
    void aMemberThatDoesNotRunOutlastsANewSecret(OttlaCluster cluster) throws Exception {
        Peers peers = new Peers();
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(), "members", ConfigFactory.parseString("akka.actor.provider = local"));
        try (ClusterClients clients = ClusterClients.anonymous(cluster.bootstrapServers())) {
            RestSettings settings = RestSettings.of(clients, peers);
            Ownership restarted = new Ownership(settings, system);
            try (restarted;
                    Admin admin = clients.admin("test", Duration.ofMinutes(1))) {
                peers.replaceKey();
                assertThat(admin.listTopics().names().get()).doesNotContain(MemberDirectory.TOPIC);

                try (MemberDirectory before = directory(settings)) {
                    before.put(IDLE).toCompletableFuture().get();
                }
                peers.replaceKey();
            }

            try (MemberDirectory later = directory(settings)) {
                assertThat(later.find(IDLE.id()).toCompletableFuture().get()).contains(IDLE);
            }
        } finally {
            system.terminate();
        }
    }

    private static MemberDirectory directory(RestSettings settings) {
        return new MemberDirectory(settings, Runnable::run, (id, outcome) -> {});
    }
}

package io.ottla.server;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.remote.ControlMessage;
import io.ottla.actors.remote.NodeActors;
import io.ottla.protocol.Broker;
import io.ottla.protocol.outbound.connection.IncarnationKey;
import io.ottla.web.AkkaStages;
import io.ottla.web.peer.NodeKey;
import io.ottla.web.peer.PeerNodes;
import java.net.ConnectException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the HTTP ports of the other nodes. It asks a node at the cluster address that the node has registered, so no record
 * that a client could write is involved. An answer is cached for the node's incarnation.
 *
 * <p>A node that checks its callers also tells the key for calls to it. That key is never stored, so a copy of the journal cannot
 * sign a call. The cluster's secret signs calls only to and from open nodes.
 *
 * <p>The names of its messages are on the wire, so this class stays in its package.
 */
final class ClusterPeers implements PeerNodes {
    private static final String ACTOR = "ottla-http";
    private static final Pattern LOOPBACK_URL =
            Pattern.compile("(?i)https?://(localhost|127(\\.\\d+){3}|\\[[0:]*:1])(:\\d+)?");
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int KEY_BYTES = 32;

    private final ActorSystem<?> system;
    private final Broker broker;
    private final CompletionStage<String> ownUrl;

    /** Until the cluster has a secret: the other nodes do not know this one's word then, and answer for their own members alone. */
    private final NodeKey own = NodeKey.random();

    private final Map<Integer, Found> found = new ConcurrentHashMap<>();

    private final Optional<byte[]> callSecret;
    private final List<Runnable> signers = new CopyOnWriteArrayList<>();

    private record Found(UUID incarnation, String url, Optional<NodeKey> callKey) {}

    /** Where is your HTTP port? */
    record Ask(ActorRef<Told> replyTo) implements ControlMessage {}

    /**
     * It is here.
     *
     * @param callSecret in base64; null from an open node
     */
    record Told(String url, @Nullable String callSecret) implements ControlMessage {
        @Override
        public String toString() {
            return "Told[" + url + "]";
        }
    }

    private ClusterPeers(ActorSystem<?> system, Broker broker, CompletionStage<String> ownUrl) {
        this.ownUrl = ownUrl;
        this.system = system;
        this.broker = broker;
        this.callSecret = IncarnationKey.of(system).map(checksCallers -> {
            byte[] secret = new byte[KEY_BYTES];
            new SecureRandom().nextBytes(secret);
            return secret;
        });
    }

    /**
     * Answers the other nodes from now on.
     *
     * @param url where they reach this node's HTTP port, once it listens
     */
    static ClusterPeers start(ActorSystem<?> system, Broker broker, CompletionStage<String> url) {
        ClusterPeers peers = new ClusterPeers(system, broker, url);
        system.systemActorOf(peers.answering(), ACTOR, Props.empty());
        return peers;
    }

    private Behavior<Ask> answering() {
        String secret = callSecret.map(Base64.getEncoder()::encodeToString).orElse(null);
        return Behaviors.receive(Ask.class)
                .onMessage(Ask.class, ask -> {
                    ownUrl.thenAccept(known -> ask.replyTo().tell(new Told(known, secret)));
                    return Behaviors.same();
                })
                .build();
    }

    @Override
    public int ownId() {
        return broker.nodeId();
    }

    @Override
    public CompletionStage<String> url(int nodeId) {
        if (nodeId == ownId()) {
            // After a restart the metadata may still hold the previous address.
            return ownUrl;
        }
        return broker.metadata()
                .image()
                .liveNode(nodeId)
                .map(this::ask)
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new ConnectException("node " + nodeId + " does not serve at the moment")));
    }

    private CompletionStage<String> ask(BrokerImage node) {
        Found known = found.get(node.id());
        if (known != null && known.incarnation().equals(node.incarnation())) {
            return CompletableFuture.completedFuture(known.url());
        }
        ActorRef<Ask> there = NodeActors.at(system, node.control(), ACTOR);
        return AkkaStages.inPlace(AskPattern.<Ask, Told>ask(there, Ask::new, TIMEOUT, system.scheduler()))
                .thenCompose(told -> {
                    if (!isReachable(node, told.url())) {
                        return CompletableFuture.failedFuture(new ConnectException("the HTTP port of node " + node.id()
                                + " listens on " + told.url() + ", where only its own machine reaches it"));
                    }
                    Optional<NodeKey> key = Optional.ofNullable(told.callSecret())
                            .map(Base64.getDecoder()::decode)
                            .map(NodeKey::of);
                    found.put(node.id(), new Found(node.incarnation(), told.url(), key));
                    return CompletableFuture.completedFuture(told.url());
                });
    }

    /** A loopback address would lead to this node instead, unless both are on one machine. */
    private boolean isReachable(BrokerImage node, String url) {
        return node.control().host().equals(NodeActors.own(system).host())
                || !LOOPBACK_URL.matcher(url).matches();
    }

    @Override
    public NodeKey key() {
        MetadataImage image = broker.metadata().image();
        return NodeSecret.of(image)
                .map(NodeKey::of)
                .orElse(own)
                .alsoAccepting(
                        NodeSecret.inTransition(image).stream().map(NodeKey::of).toList());
    }

    @Override
    public NodeKey leaseKey() {
        List<NodeKey> keys = NodeSecret.leaseKeys(broker.metadata().image()).stream()
                .map(NodeKey::of)
                .toList();
        return keys.isEmpty() ? own : keys.get(0).alsoAccepting(keys.subList(1, keys.size()));
    }

    @Override
    public NodeKey callKey(int nodeId) {
        if (nodeId != ownId()) {
            return Optional.ofNullable(found.get(nodeId))
                    .flatMap(Found::callKey)
                    .orElseGet(this::key);
        }
        boolean allHaveKeys = broker.metadata().image().nodes().values().stream()
                .allMatch(node -> IncarnationKey.belongsTo(node.incarnation()));
        return callSecret
                .map(NodeKey::of)
                .map(key -> allHaveKeys ? key : key.alsoAccepting(List.of(key())))
                .orElseGet(this::key);
    }

    @Override
    public void onNewKey(Runnable signAgain) {
        signers.add(signAgain);
    }

    /** Runs the tasks of {@link #onNewKey}. Blocks. */
    void signAgain() {
        signers.forEach(Runnable::run);
    }
}

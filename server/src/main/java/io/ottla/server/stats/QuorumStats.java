package io.ottla.server.stats;

import io.ottla.actors.journal.QuorumJournal;
import io.ottla.actors.journal.state.QuorumDescription;
import io.ottla.protocol.Broker;
import io.ottla.web.metrics.BrokerStats.Quorum;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * The metadata quorum as this node sees it. Describing it takes a second while a voter is down, so a scrape waits only briefly and otherwise
 * reports the answer to the previous scrape's query. Thread-safe.
 */
final class QuorumStats {
    private static final Duration TIMEOUT = Duration.ofMillis(200);

    private final Broker broker;
    private final QuorumJournal journal;
    private CompletableFuture<Optional<QuorumDescription>> query = CompletableFuture.completedFuture(Optional.empty());
    private Optional<QuorumDescription> previous = Optional.empty();

    /** Queries the journal itself, because {@link Broker#quorum} also replaces the journal's list of peers. */
    QuorumStats(Broker broker, QuorumJournal journal) {
        this.broker = broker;
        this.journal = journal;
    }

    synchronized Optional<Quorum> read() {
        if (broker.metadata().image().controllerId() < 0) {
            return Optional.empty();
        }
        if (query.isDone()) {
            previous = query.join();
            query = journal.describe()
                    .toCompletableFuture()
                    .handle((description, failure) -> Optional.ofNullable(description));
        }
        return Deadline.after(TIMEOUT).await(query).orElse(previous).map(this::quorum);
    }

    private Quorum quorum(QuorumDescription description) {
        int controller = broker.metadata().image().controllerId();
        boolean votes = description.voters().stream().anyMatch(copy -> copy.nodeId() == broker.nodeId());
        String otherRole = votes ? "follower" : "observer";
        return new Quorum(
                controller == broker.nodeId() ? "leader" : otherRole,
                controller,
                description.epoch(),
                description.highWatermark(),
                description
                        .copyOf(broker.nodeId())
                        .map(QuorumDescription.Copy::logEnd)
                        .orElse(OptionalLong.empty()));
    }
}

package io.ottla.server.parts;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.state.balance.BalanceRun;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.balance.BalanceOrder;
import io.ottla.limits.logging.RateLimitedLog;
import io.ottla.protocol.Broker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the topics in which parts keep their state more replicas as the cluster grows (safety rule C7). Parts create them as Kafka
 * clients, which cannot ask for more replicas than there are brokers. It also makes those durable that an earlier release has created.
 * Nodes may do this at the same time, and choose alike. Thread-safe.
 */
final class PartTopics implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PartTopics.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Broker broker;
    private final Map<String, Integer> wanted = new ConcurrentHashMap<>();
    private final Set<String> durable = ConcurrentHashMap.newKeySet();
    private final RateLimitedLog failures = RateLimitedLog.onceAMinute(log::warn);
    private final Cancellable timer;
    private volatile CompletableFuture<?> round = CompletableFuture.completedFuture(null);

    /** After a refusal, as for a cordoned broker, other brokers have their turn. */
    private volatile int turn;

    PartTopics(ActorSystem<?> system, Broker broker) {
        this.broker = broker;
        timer = system.scheduler().scheduleWithFixedDelay(INTERVAL, INTERVAL, this::look, system.executionContext());
    }

    void keep(String topic, int replicas) {
        wanted.merge(topic, replicas, Math::max);
    }

    void keepDurable(String topic) {
        durable.add(topic);
    }

    private void look() {
        if (!round.isDone()) {
            return;
        }
        MetadataImage image = broker.metadata().image();
        Map<Integer, Optional<String>> racks = new HashMap<>();
        image.brokers().values().stream()
                .filter(one -> !one.fenced() && !one.inControlledShutdown())
                .forEach(one -> racks.put(one.id(), one.rack()));
        racks.keySet().removeAll(DrainedBrokers.of(image));
        List<CompletableFuture<?>> raises = new ArrayList<>();
        wanted.forEach((name, replicas) -> own(image, name)
                .ifPresent(topic -> raises.add(raise(topic, replicas, racks).toCompletableFuture())));
        durable.forEach(name -> own(image, name)
                .filter(topic -> !image.config(ConfigResource.topic(name))
                        .containsKey(TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG))
                .ifPresent(topic -> raises.add(makeDurable(topic).toCompletableFuture())));
        round = CompletableFuture.allOf(raises.toArray(CompletableFuture[]::new));
    }

    /** A mirror has the replication factor and the settings of its link. */
    private static Optional<TopicImage> own(MetadataImage image, String name) {
        return image.topics().topic(name).filter(topic -> topic.writeRefusal().isEmpty());
    }

    private CompletionStage<?> makeDurable(TopicImage topic) {
        var change = new Controller.ConfigChange(
                ConfigResource.topic(topic.name()),
                Map.of(TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG, Optional.of("1")));
        String what = "set flush.messages=1 for topic " + topic.name();
        return broker.controller().alterConfigs(List.of(change), false, TIMEOUT).whenComplete((answer, failure) -> {
            if (failure != null) {
                failed(what, failure.toString());
            } else if (answer.results().get(0).error() != Errors.NONE) {
                failed(what, answer.results().get(0).message());
            }
        });
    }

    private CompletionStage<?> raise(TopicImage topic, int replicas, Map<Integer, Optional<String>> racks) {
        List<Controller.Reassignment> moves = new ArrayList<>();
        for (PartitionImage partition : topic.partitions()) {
            if (topic.wantedReplicas(partition) < replicas && isSettled(topic, partition, racks)) {
                List<Integer> target =
                        AddedReplicas.target(partition.replicas(), replicas, racks, partition.partition() + turn);
                if (target.size() > partition.replicas().size()) {
                    moves.add(new Controller.Reassignment(
                            new Controller.PartitionName(topic.name(), partition.partition()), Optional.of(target)));
                }
            }
        }
        if (moves.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        log.info(
                "adding replicas to {} partitions of topic {}, which is to have {}",
                moves.size(),
                topic.name(),
                replicas);
        String what = "add replicas to topic " + topic.name();
        return broker.controller()
                .reassignPartitions(moves, true, TIMEOUT)
                .thenCompose(answer -> {
                    answer.results().stream()
                            .filter(result -> result.error() != Errors.NONE)
                            .findFirst()
                            .ifPresent(refused -> failed(what, refused.message()));
                    return unpin(topic, moves);
                })
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        failed(what, failure.toString());
                    }
                });
    }

    /** Healing and decommissioning come first. */
    private static boolean isSettled(TopicImage topic, PartitionImage partition, Map<Integer, Optional<String>> racks) {
        return !partition.isReassigning()
                && partition.replicas().size() >= topic.wantedReplicas(partition)
                && racks.keySet().containsAll(partition.replicas());
    }

    /** The controller takes these moves for an operator's and pins their partitions. */
    private CompletionStage<?> unpin(TopicImage before, List<Controller.Reassignment> moves) {
        String names = moves.stream()
                .map(move -> move.partition().partition())
                .filter(number -> !before.partitions().get(number).pinned())
                .map(number -> before.name() + ":" + number)
                .collect(Collectors.joining(","));
        if (names.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        var order =
                new Controller.ConfigChange(BalanceRun.PLACE, Map.of(BalanceOrder.UNPIN.label(), Optional.of(names)));
        return broker.controller().alterConfigs(List.of(order), false, TIMEOUT);
    }

    private synchronized void failed(String what, String why) {
        turn = (turn + 1) % Short.MAX_VALUE;
        failures.warn(System.nanoTime(), "cannot " + what + ", and will retry: " + why);
    }

    @Override
    public void close() {
        timer.cancel();
    }
}

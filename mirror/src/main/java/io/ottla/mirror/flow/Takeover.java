package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.util.Objects.requireNonNull;

import io.ottla.mirror.flow.progress.PartitionProgress;
import io.ottla.mirror.flow.settings.FlowSettings;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DescribeClassicGroupsOptions;
import org.apache.kafka.clients.admin.DescribeTransactionsOptions;
import org.apache.kafka.clients.admin.FenceProducersOptions;
import org.apache.kafka.clients.admin.FenceProducersResult;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.internals.Topic;

/** Keeps MirrorMaker and earlier tasks from writing beside a task. */
final class Takeover {
    /** Listings ask every broker, including one that has just died. */
    private static final int LIST_TIMEOUT_MS = 5000;

    private final FlowSettings settings;
    private final Cluster target;
    private final Map<String, Epoch> fenced = new HashMap<>();

    /** What changes whenever a producer starts with a transactional id. */
    record Epoch(long producerId, int number) {}

    Takeover(FlowSettings settings, Cluster target) {
        this.settings = settings;
        this.target = target;
    }

    /** Connect's transactional ids are this prefix and the number of the task. */
    String idPrefix() {
        return settings.connectGroup() + "-" + PartitionProgress.CONNECTOR + "-";
    }

    /** Whether a MirrorMaker runs that can be fenced. Throws if one runs that cannot. */
    boolean mirrorMakerRuns() {
        String group = settings.connectGroup();
        boolean runs = mayExist(group) && hasMembers(group);
        if (runs
                && !(settings.worker("exactly.once.source.support", "").equalsIgnoreCase("enabled")
                        && transactionalIds().contains("connect-cluster-" + group))) {
            throw new KafkaException("waiting until the Connect group " + group + " is empty: stop MirrorMaker");
        }
        return runs;
    }

    private boolean mayExist(String group) {
        try {
            return result(target.admin()
                            .listGroups(new ListGroupsOptions().timeoutMs(LIST_TIMEOUT_MS))
                            .all())
                    .stream()
                    .anyMatch(listed -> listed.groupId().equals(group));
        } catch (KafkaException e) {
            return true; // The group's coordinator can answer without the other brokers.
        }
    }

    private boolean hasMembers(String group) {
        try {
            return target
                    .ask((admin, timeoutMs) -> admin.describeClassicGroups(
                                    List.of(group), new DescribeClassicGroupsOptions().timeoutMs(timeoutMs))
                            .all())
                    .values()
                    .stream()
                    .anyMatch(found -> !found.members().isEmpty());
        } catch (GroupIdNotFoundException e) {
            return false;
        }
    }

    /** Fences the earlier writers of the share's slots, which aborts their open transactions. */
    void fence(Share share) {
        List<String> ids = taskIds(share::ownsNumber);
        if (!ids.isEmpty()) {
            FenceProducersResult done = target.ask((admin, timeoutMs) -> {
                FenceProducersResult begun =
                        admin.fenceProducers(ids, new FenceProducersOptions().timeoutMs(timeoutMs));
                return begun.all().thenApply(all -> begun);
            });
            ids.forEach(id -> fenced.put(id, new Epoch(result(done.producerId(id)), result(done.epochId(id)))));
        }
    }

    /**
     * Throws if a MirrorMaker task has started since the fence. Call it between writing the progress and committing it: a task
     * that starts later waits for that transaction before it reads its position. Task 0 needs no check, because it fences the flow.
     */
    void checkStillFenced() {
        List<String> ids = taskIds(number -> number != 0);
        if (!ids.isEmpty()) {
            Map<String, Epoch> current = new HashMap<>();
            describe(ids).forEach((id, found) -> current.put(id, new Epoch(found.producerId(), found.producerEpoch())));
            if (hasRestarted(fenced, current)) {
                throw new KafkaException("a task of MirrorMaker has restarted and is fenced again: stop MirrorMaker");
            }
        }
    }

    /** The latest transaction of each task of the flow or of MirrorMaker. */
    Collection<TransactionDescription> transactions() {
        List<String> ids = taskIds(number -> true);
        return ids.isEmpty() ? List.of() : describe(ids).values();
    }

    private Map<String, TransactionDescription> describe(List<String> ids) {
        return target.ask((admin, timeoutMs) -> admin.describeTransactions(
                        ids, new DescribeTransactionsOptions().timeoutMs(timeoutMs))
                .all());
    }

    static boolean hasRestarted(Map<String, Epoch> fenced, Map<String, Epoch> current) {
        return !fenced.entrySet().containsAll(current.entrySet());
    }

    private List<String> taskIds(IntPredicate numbers) {
        String prefix = idPrefix();
        return transactionalIds().stream()
                .filter(id -> id.matches(Pattern.quote(prefix) + "\\d{1,9}"))
                .filter(id -> numbers.test(Integer.parseInt(id.substring(prefix.length()))))
                .toList();
    }

    private List<String> transactionalIds() {
        try {
            return listedBy(broker -> true);
        } catch (TimeoutException unanswered) {
            // A broker that this process cannot reach may stay in the cluster, and lead nothing.
            return listedBy(coordinators().orElseThrow(() -> unanswered)::contains);
        } catch (UnsupportedVersionException e) {
            return List.of(); // Before Kafka 3.0. Open transactions of other ids time out.
        }
    }

    private List<String> listedBy(IntPredicate brokers) {
        return result(target.admin()
                        .listTransactions(new ListTransactionsOptions().timeoutMs(LIST_TIMEOUT_MS))
                        .byBrokerId())
                .entrySet()
                .stream()
                .filter(answer -> brokers.test(answer.getKey()))
                .flatMap(answer -> result(answer.getValue()).stream())
                .map(TransactionListing::transactionalId)
                .toList();
    }

    /** The brokers that coordinate transactions; empty if one is missing. */
    private Optional<Set<Integer>> coordinators() {
        String name = Topic.TRANSACTION_STATE_TOPIC_NAME;
        try {
            TopicDescription topic = requireNonNull(
                    result(target.admin().describeTopics(List.of(name)).allTopicNames())
                            .get(name));
            return topic.partitions().stream().allMatch(one -> Cluster.hasLeader(topic, one.partition()))
                    ? Optional.of(topic.partitions().stream()
                            .map(one -> one.leader().id())
                            .collect(Collectors.toSet()))
                    : Optional.empty();
        } catch (UnknownTopicOrPartitionException neverUsed) {
            return Optional.of(Set.of());
        } catch (AuthorizationException denied) {
            throw new KafkaException("a broker of " + settings.target
                    + " does not answer; to go on without it, the flow needs DESCRIBE on the topic " + name);
        }
    }
}

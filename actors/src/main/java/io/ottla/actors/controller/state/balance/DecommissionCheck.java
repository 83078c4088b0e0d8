package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Checks whether a broker may be decommissioned, and what the cluster loses by it. Decommissions under way count as complete. */
public final class DecommissionCheck {
    /** DescribeConfigs shows a check as the settings of this reserved topic name, followed by the broker's id. */
    public static final String RESOURCE = "/decommission/";

    /** The setting with the {@link #refusal}; empty if there is none. */
    public static final String REFUSAL = "refusal";

    /** The setting with the {@link #losses}, one in each line. */
    public static final String LOSSES = "losses";

    /** With fewer racks than this, one rack has a majority of the voters. */
    private static final int SAFE_RACKS = 3;

    private final MetadataImage image;
    private final KnownVotes votes;
    private final int broker;
    private final Set<Integer> leaving;
    private final Set<Integer> staying;

    /** The check of this broker. */
    public DecommissionCheck(MetadataImage image, KnownVotes votes, int broker) {
        this.image = image;
        this.votes = votes;
        this.broker = broker;
        leaving = new HashSet<>(DrainedBrokers.of(image));
        leaving.add(broker);
        staying = new TreeSet<>(image.brokers().keySet());
        staying.removeAll(leaving);
    }

    /** Why the decommission must not begin, with the remedy; empty if it may. The text names only topics that {@code shown} accepts. */
    public Optional<String> refusal(Predicate<String> shown) {
        return lastBroker().or(this::lostMajority).or(() -> lastCopies(shown));
    }

    /** The copies, racks and votes that no other broker can take over, as sentences. */
    public List<String> losses() {
        List<String> losses = new ArrayList<>();
        int reduced = partitions((topic, partition) -> topic.wantedReplicas(partition) > staying.size())
                .size();
        if (reduced > 0) {
            losses.add((reduced == 1 ? "1 partition keeps" : reduced + " partitions keep") + " only "
                    + (staying.size() == 1 ? "1 copy" : staying.size() + " copies")
                    + ", fewer than the topic asks for.");
        }
        lostRack().ifPresent(losses::add);
        int after = votes.voters().isEmpty() ? 0 : votes.after(image, leaving).size();
        if (after < votes.voters().size()) {
            losses.add("The metadata journal keeps " + after + " of its "
                    + votes.voters().size() + " voters"
                    + (after == 1 ? ", so the cluster stands still while that node is down." : "."));
        }
        return losses;
    }

    private Optional<String> lostRack() {
        Set<String> left = new TreeSet<>();
        image.brokers().values().stream()
                .filter(one -> staying.contains(one.id()))
                .forEach(one -> one.rack().ifPresent(left::add));
        return Optional.ofNullable(image.brokers().get(broker))
                .flatMap(BrokerImage::rack)
                .filter(rack -> !left.contains(rack) && left.size() == SAFE_RACKS - 1)
                .map(rack -> "The rack " + rack
                        + " loses its last broker, and one of the two that stay has a majority of the voters.");
    }

    Optional<String> lastBroker() {
        return staying.isEmpty() && image.brokers().containsKey(broker)
                ? Optional.of("no other broker stays to take its replicas: add one first")
                : Optional.empty();
    }

    /** The refusal if the broker is a voter that cannot leave without costing the live voters their majority (safety rule Q9). */
    Optional<String> lostMajority() {
        if (!votes.voters().contains(broker) || !votes.after(image, leaving).contains(broker)) {
            return Optional.empty();
        }
        List<Integer> down = image.brokers().keySet().stream()
                .filter(id -> id != broker
                        && (image.liveBroker(id).isEmpty() || votes.stuck().contains(id)))
                .sorted()
                .toList();
        return Optional.of("the metadata journal would lose its majority, because the nodes " + down
                + " are down: start them, or decommission them first if they are lost for good");
    }

    private Optional<String> lastCopies(Predicate<String> shown) {
        BiPredicate<TopicImage, PartitionImage> isLast = (topic, partition) -> !partition.hasLeader()
                && (leaving.containsAll(partition.replicas())
                        || (partition.elr().isEmpty()
                                ? partition.lastKnownLeader() == broker
                                : leaving.containsAll(partition.elr())));
        return HealingStatus.named(partitions(isLast.and((topic, partition) -> shown.test(topic.name()))))
                .or(() -> partitions(isLast).stream().findAny().map(hidden -> "topics that you may not describe"))
                .map(names -> "it has the last complete copy of " + names + " and does not serve it: start the node, or"
                        + " give those records up by deleting the topic or with 'ottla partition elect --unclean',"
                        + " which needs another replica or a replacement of the node");
    }

    /** The sorted names of the partitions that have a replica on the broker and match {@code chosen}. */
    private List<String> partitions(BiPredicate<TopicImage, PartitionImage> chosen) {
        List<String> names = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            for (PartitionImage partition : topic.partitions()) {
                if (partition.replicas().contains(broker) && chosen.test(topic, partition)) {
                    names.add(topic.name() + "-" + partition.partition());
                }
            }
        }
        names.sort(null);
        return names;
    }
}

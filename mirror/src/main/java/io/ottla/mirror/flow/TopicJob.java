package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.mirror.flow.progress.PartitionProgress;
import io.ottla.mirror.link.admin.LinkAdmin;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the target the source's topics, partitions, topic settings and ACLs. It deletes no topic and no ACL. */
final class TopicJob extends FlowJob {
    private static final Logger LOG = LoggerFactory.getLogger(TopicJob.class);

    /** The ids of the originals and copies whose settings were synced. A broker creates a missing copy with its defaults. */
    private final Map<String, String> synced = new HashMap<>();

    /** The settings that each copy was last given. */
    private final Map<String, Map<String, String>> copied = new HashMap<>();

    private static final Duration WATCH = Duration.ofSeconds(2);
    private static final Duration CIRCLES = Duration.ofSeconds(30);
    private static final int WATCH_MS_PER_TOPIC = 10;

    private final Circles circles = new Circles(flow, source, target);
    private Set<String> circling = Set.of();
    private String sourceId = "";
    private boolean started;
    private boolean toldNoAcls;

    TopicJob(Flow flow) {
        super(flow, "topics");
    }

    @Override
    void work() {
        if (flow.leaders().isEmpty()) {
            return;
        }
        boolean refresh = isDue("refresh.topics", 2) || !started;
        boolean configs = isDue("sync.topic.configs", 600);
        if (refresh || configs) {
            String id = checkedSourceId();
            if (PartitionProgress.differ(sourceId, id)) {
                throw new KafkaException("another cluster answers at the source's address");
            }
            sourceId = id;
            syncTopics(refresh, configs);
            started = true;
        }
        if (isDue("sync.topic.acls", 600)) {
            flow.problems().attempt("ACLs", this::syncAcls);
        }
    }

    private void syncTopics(boolean refresh, boolean configs) {
        Map<String, TopicDescription> originals = source.topics(flow.rules()::selects);
        circling = circles.among(originals, hasElapsed("circles", CIRCLES) || configs);
        originals.keySet().removeAll(circling);
        Set<String> names = originals.keySet().stream()
                .map(name -> flow.rules().remote(name))
                .collect(Collectors.toSet());
        Map<String, TopicDescription> copies = target.topics(names::contains);
        synced.keySet().retainAll(copies.keySet());
        copied.keySet().retainAll(copies.keySet());
        boolean syncsConfigs = settings.interval("sync.topic.configs", 600).isPresent();
        Set<String> changed = withOtherDeletions(originals.keySet());
        originals.forEach((name, original) -> {
            if (flow.rules().loops(name)) {
                flow.problems()
                        .report(
                                "topic " + name,
                                "not copied, because the opposite flow would copy it back: exclude it from one flow");
                return;
            }
            String remote = flow.rules().remote(name);
            TopicDescription copy = copies.get(remote);
            if (refresh) {
                flow.problems().attempt("topic " + name, () -> grow(original, remote, copy));
            }
            if (copy != null && syncsConfigs) {
                String ids = Cluster.topicId(original) + " " + Cluster.topicId(copy);
                if (!ids.equals(synced.put(remote, ids)) || configs || changed.contains(name)) {
                    flow.problems().attempt("settings of " + name, () -> syncConfig(name, remote));
                }
            }
        });
    }

    /**
     * The topics whose policy or retention has changed since their copies took them. Those cannot wait for the interval, because a copy
     * would delete new records that its source keeps.
     */
    private Set<String> withOtherDeletions(Set<String> originals) {
        Map<String, Map<String, String>> watched = new HashMap<>();
        originals.forEach(name -> watched.put(
                name, TopicRules.deleting(copied.getOrDefault(flow.rules().remote(name), Map.of()))));
        watched.values().removeIf(Map::isEmpty);
        if (watched.isEmpty()
                || !hasElapsed("deletions", WATCH.plusMillis((long) WATCH_MS_PER_TOPIC * watched.size()))) {
            return Set.of();
        }
        Set<String> changed = new HashSet<>();
        new LinkAdmin(source.admin()).describe("", watched.keySet()).values().forEach((name, config) -> {
            if (!TopicRules.deleting(flow.rules().wanted(config)).equals(watched.get(name))) {
                changed.add(name);
            }
        });
        return changed;
    }

    private void grow(TopicDescription original, String remote, @Nullable TopicDescription copy) {
        int partitions = original.partitions().size();
        if (copy == null) {
            create(
                    new NewTopic(remote, partitions, target.replicas("replication.factor", 2)),
                    flow.rules().wanted(source.config(original.name())));
            syncNewConfig(original.name(), remote);
        } else if (copy.partitions().size() < partitions) {
            result(target.admin()
                    .createPartitions(Map.of(remote, NewPartitions.increaseTo(partitions)))
                    .all());
        }
    }

    /** Apache Kafka and earlier releases refuse a topic with settings of Ottla that they lack. */
    private void create(NewTopic copy, Map<String, String> wanted) {
        try {
            target.create(copy.configs(wanted));
        } catch (InvalidConfigurationException refused) {
            Map<String, String> common = new HashMap<>(wanted);
            if (!common.keySet().removeIf(name -> name.startsWith("ottla."))) {
                throw refused;
            }
            target.create(copy.configs(common));
        }
    }

    /** It must precede the target's next retention check. */
    private void syncNewConfig(String name, String remote) {
        try {
            if (settings.interval("sync.topic.configs", 600).isPresent()) {
                syncConfig(name, remote);
            }
        } catch (KafkaException e) {
            LOG.debug("The next round syncs the settings of {}", remote, e);
        }
    }

    private void syncConfig(String name, String remote) {
        Config original = source.config(name);
        Config copy = target.config(remote);
        Map<String, String> before = copied.getOrDefault(remote, Map.of());
        target.alter(remote, flow.rules().changes(original, copy, before));
        copied.put(remote, flow.rules().wanted(original));
        List<String> shorter = flow.rules().keptShorter(original, copy, before);
        if (!shorter.isEmpty()) {
            throw new KafkaException("the copy keeps less than the source by its own " + String.join(" and ", shorter)
                    + "; delete that setting there, or name it in config.properties.exclude");
        }
    }

    private void syncAcls() {
        String asked = settings.source;
        try {
            List<AclBinding> acls = result(
                            source.admin().describeAcls(AclBindingFilter.ANY).values())
                    .stream()
                    .filter(acl -> !circling.contains(acl.pattern().name()))
                    .flatMap(acl -> flow.rules().remoteAcl(acl).stream())
                    .toList();
            asked = settings.target;
            if (!acls.isEmpty()) {
                result(target.admin().createAcls(acls).all());
            }
        } catch (SecurityDisabledException | UnsupportedVersionException e) {
            if (!toldNoAcls) {
                LOG.info("Flow {} copies no ACLs: {} has no authorizer", settings.name(), asked);
            }
            toldNoAcls = true;
        }
    }
}

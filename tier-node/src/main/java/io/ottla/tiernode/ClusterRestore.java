package io.ottla.tiernode;

import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.copy.Purge;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Retirement;
import io.ottla.tier.format.TakeOver;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.restore.SideBySide;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/**
 * Brings back a lost cluster's topics, and then its saved state. A second run does what the first has left undone.
 *
 * @param allOffsets whether applications whose state is lost get their offsets too
 * @param acceptsLoss whether to go on without what the store once had
 */
record ClusterRestore(
        TierContext context,
        StatusCollector statuses,
        String from,
        Optional<String> topic,
        boolean takeOver,
        boolean allOffsets,
        boolean acceptsLoss)
        implements Job.Work {

    /** Tells which clusters have a folder in the store. */
    static void listClusters(Job job, ObjectStore store, Keys own) throws IOException {
        Restorer restorer =
                new Restorer(store, SideBySide.ofNode(), found -> found, (folder, why) -> {}, (folder, why) -> {});
        for (String id : restorer.clusters()) {
            int topics = restorer.undeleted(restorer.folders(new Keys(id))).size();
            String state = new SavedStates(store, new Keys(id))
                    .newest(note -> job.note("cluster", id, note))
                    .map(index -> "state saved at " + Instant.ofEpochMilli(index.savedMs()))
                    .orElse("no saved state");
            job.add(
                    JobReport.Outcome.OK,
                    "cluster",
                    id,
                    Job.count(topics, "topic") + ", " + state + (id.equals(own.clusterId()) ? " (this cluster)" : ""));
        }
    }

    @Override
    public void run(Job job, ObjectStore store, Keys keys) throws IOException {
        TopicRestore topics = new TopicRestore(context, job, store);
        Restorer restorer = topics.restorer(topic.isEmpty());
        if (!restorer.clusters().contains(from)) {
            job.fail("cluster", from, "the store has no such cluster; 'ottla tier restore' lists those that it has");
            return;
        }
        Keys lost = new Keys(from);
        // The state is read first, so that a cluster that still runs has stored all that the state names.
        SavedStates states = new SavedStates(store, lost);
        Optional<StateIndex> index =
                states.newestExcept(context.image().tiers().storeId().orElse(""), note -> job.note("state", "", note));
        Map<String, StatePart.Tiered> saved = states.tieredTopics(index);
        RestorePoint point =
                RestorePoint.of(states, context.image().tiers().storeId().orElse(""));
        Shortfall shortfall = Shortfall.of(saved, acceptsLoss);
        BackupRestore backup = new BackupRestore(topics, index, states.backup(index));
        Map<TopicPartition, TierPointer> restored = new HashMap<>();
        Set<String> folders = new HashSet<>();
        Set<String> owned = takenOver(job, store, restored, folders);
        List<FoundTopic> found = restorer.bestOf(backup.eligible(
                restorer.all(
                        context.lostFolders(restorer, from).stream()
                                .filter(one -> !folders.contains(one))
                                .toList(),
                        name -> !owned.contains(name) && topic.map(name::equals).orElse(true)),
                saved,
                topic.isPresent()));
        Set<String> present = new HashSet<>(owned);
        found.forEach(one -> present.add(one.name()));
        for (StatePart.Tiered one : saved.values()) {
            if (!present.contains(one.name())
                    && topic.map(one.name()::equals).orElse(true)
                    && !Purge.isMarked(store, lost.topic(one.id()))
                    && Retirement.of(store, lost.topic(one.id())).isEmpty()) {
                shortfall.tell(
                        job,
                        "topic",
                        one.name(),
                        "it was " + (one.topicId().isPresent() ? "backed up" : "tiered")
                                + ", and the store has no manifest of it in " + lost.topic(one.id()));
            }
        }
        if (takeOver) {
            TopicTakeOver.signOfLife(context, index)
                    .ifPresent(sign -> job.note(
                            "cluster", from, sign + ". If it does, --take-over deletes objects that it still reads"));
        }
        if (present.isEmpty() && (topic.isPresent() || backup.backup().isEmpty())) {
            job.fail(
                    "cluster",
                    from,
                    context.nothingOf(
                            from,
                            "the store has no topic "
                                    + topic.map(name -> name + " ").orElse("") + "of it"));
            return;
        }
        List<FoundTopic> placements = found.stream()
                .filter(one -> BackupRestore.isPlacement(one, found))
                .toList();
        List<FoundTopic> others =
                found.stream().filter(one -> !placements.contains(one)).toList();
        Map<String, List<Long>> ends = storedEnds(restorer, job, saved, found);
        placements.forEach(one -> ends.remove(one.folder()));
        Optional<RestorePoint.Saved> chosen = point.chosen(job, ends, others);
        try (Admin admin = context.openAdmin(job)) {
            Optional<SavedSettings> settings =
                    topic.isEmpty() && backup.backup().isPresent()
                            ? SavedSettings.open(topics, backup.backup().get(), shortfall)
                                    .map(open -> new SavedSettings(topics, admin, open))
                            : Optional.empty();
            settings.ifPresent(SavedSettings::restoreSettings);
            Set<String> unrestored = new HashSet<>();
            // Connect, links and clients create the topics that they miss, and groups keep the offsets that they get.
            BooleanSupplier waits =
                    () -> backup.backup().isPresent() && topic.isEmpty() && !acceptsLoss && job.hasFailed();
            // Connect begins once its placement topic exists.
            for (FoundTopic one :
                    Stream.concat(others.stream(), placements.stream()).toList()) {
                if (placements.contains(one) && waits.getAsBoolean()) {
                    continue;
                }
                List<TierPointer> pointers = backup.rewound(one, chosen, point).pointers();
                if (topics.restore(
                        point.withAdopted(one),
                        takeOver,
                        shortfall,
                        point,
                        change -> change.as(pointers, backup.mirror(one, point)))) {
                    folders.add(lost.topic(one.topicId()));
                    one.partitions()
                            .forEach(partition -> restored.put(
                                    new TopicPartition(one.name(), partition.partition()), partition.pointer()));
                } else if (one.isBackup()) {
                    unrestored.add(one.name());
                }
            }
            job.note(
                    "state",
                    "",
                    index.map(one -> "it was saved at " + Instant.ofEpochMilli(one.savedMs()))
                            .orElse("the store has no saved state, so offsets, schemas, quotas and ACLs are lost"));
            new SavedSchemas(context, admin).skipIds(job, states, index, false);
            if (waits.getAsBoolean()) {
                job.skip(
                        "state",
                        "",
                        "groups, schemas, quotas, ACLs, users, links and Connect wait until nothing above fails, or you add --accept-loss");
                return;
            }
            if (index.isPresent()) {
                LostTopics lostTopics = LostTopics.of(states, index.get(), unrestored);
                OffsetRestore offsets =
                        new OffsetRestore(admin, job, restored, id -> folders.contains(lost.topic(id)), topic);
                Set<String> groups =
                        restoreGroups(states, index.get(), lostTopics, offsets, point.rewinding(job, chosen));
                backup.tellRepeats(point.isExact(chosen, others), groups);
                restoreRest(job, admin, states, backup, lostTopics);
            }
            settings.ifPresent(SavedSettings::restoreUsers);
            settings.ifPresent(SavedSettings::restoreLinks);
        }
        new Loads(context, statuses)
                .await(job, found.stream().map(FoundTopic::name).toList());
    }

    /**
     * The names of the topics that an earlier run has taken over. The metadata gives their ends and folders, because this cluster deletes
     * the manifests that it has replaced.
     */
    private Set<String> takenOver(
            Job job, ObjectStore store, Map<TopicPartition, TierPointer> restored, Set<String> folders)
            throws IOException {
        Set<String> names = new HashSet<>();
        for (TopicImage one : context.tieredTopics(topic)) {
            List<String> adopted = context.image().tiers().topic(one.id()).adopted();
            if (adopted.stream().anyMatch(folder -> folder.startsWith(from + "/"))) {
                job.skip("topic", one.name(), "it is restored already");
                for (String folder : adopted) {
                    if (new Purge(store).holdsAnotherManifest(folder)) {
                        job.fail(
                                "topic",
                                one.name(),
                                "its folder " + folder
                                        + " has got manifests since, whose records it lacks. Restore them in another"
                                        + " cluster before you delete this topic, because that deletes the objects that it owns");
                    }
                }
                names.add(one.name());
                folders.addAll(adopted);
                TierContext.partitions(one).forEach(id -> restored.put(id.topicPartition(), context.pointer(id)));
            }
        }
        return names;
    }

    /**
     * Where the store's records of the lost cluster's topics end, by their folders. A topic counts whether or not this run restores it,
     * because a later run may, and that changes no offset.
     */
    private Map<String, List<Long>> storedEnds(
            Restorer restorer, Job job, Map<String, StatePart.Tiered> saved, List<FoundTopic> found)
            throws IOException {
        Map<String, List<Long>> ends = new HashMap<>();
        found.forEach(one -> ends.put(one.folder(), one.ends()));
        List<String> others = restorer.undeleted(saved.keySet().stream()
                .filter(folder -> !ends.containsKey(folder))
                .toList());
        // The owner of a folder deletes the manifests that it has replaced.
        List<Optional<TakeOver>> marks = SideBySide.ofNode().all(others, restorer::mark);
        List<Map.Entry<String, Integer>> unseen = new ArrayList<>();
        for (int index = 0; index < others.size(); index++) {
            String folder = others.get(index);
            List<Long> known = marks.get(index).map(TakeOver::ends).orElse(List.of());
            ends.put(folder, new ArrayList<>(known));
            IntStream.range(
                            known.size(),
                            Objects.requireNonNull(saved.get(folder)).logEnds().size())
                    .forEach(number -> unseen.add(Map.entry(folder, number)));
        }
        List<Long> seen = SideBySide.ofNode().all(unseen, one -> {
            job.sawPartition();
            return restorer.partition(one.getKey() + "/" + one.getValue(), one.getValue())
                    .pointer()
                    .next();
        });
        for (int index = 0; index < unseen.size(); index++) {
            Objects.requireNonNull(ends.get(unseen.get(index).getKey())).add(seen.get(index));
        }
        return ends;
    }

    /** Returns the groups that have offsets in restored topics. */
    private Set<String> restoreGroups(
            SavedStates states,
            StateIndex index,
            LostTopics lost,
            OffsetRestore offsets,
            RestorePoint.Rewinding rewinding)
            throws IOException {
        Job job = offsets.job();
        Set<String> groups = new TreeSet<>();
        states.visit(
                index,
                StateIndex.Kind.GROUPS,
                part -> part.groups().forEach(group -> {
                    Set<String> changelogs = lost.changelogsByGroup().getOrDefault(group.name(), Set.of());
                    if (changelogs.isEmpty() || allOffsets) {
                        offsets.restore(group, rewinding);
                        if (group.offsets().stream()
                                .anyMatch(one -> offsets.restored()
                                        .containsKey(new TopicPartition(one.topic(), one.partition())))) {
                            groups.add(group.name());
                        }
                    } else if (group.offsets().stream()
                            .anyMatch(one -> topic.map(one.topic()::equals).orElse(true))) {
                        job.skip(
                                "application",
                                group.name(),
                                "it gets no offsets, so that it builds its stores again from the start. With --all-offsets it would go on"
                                        + " with empty stores, because these changelogs are lost: "
                                        + String.join(", ", changelogs));
                    }
                }));
        return groups;
    }

    private void restoreRest(Job job, Admin admin, SavedStates states, BackupRestore backup, LostTopics lost)
            throws IOException {
        StateIndex index = backup.index().orElseThrow();
        if (topic.isPresent()) {
            job.skip("state", "", "schemas, quotas and ACLs come back only with a restore of all topics");
            return;
        }
        lost.tell(job, backup.backup().isPresent());
        if (backup.backup().isPresent() && !context.backsUp()) {
            job.note("cluster", from, "it had a backup, and this cluster has none: set ottla.backup.enable=true");
        }
        job.note(
                "state",
                "",
                backup.backup().isPresent()
                        ? "delegation tokens are never saved"
                        : "users, tokens, links, and the settings of brokers are never saved without a backup");
        new SavedSchemas(context, admin).restore(job, states, index);
        AccessRules rules = new AccessRules(admin);
        rules.restoreQuotas(job, states, index);
        rules.restoreAcls(job, states, index);
    }
}

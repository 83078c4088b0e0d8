package io.ottla.tiernode.restore;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TieredTopic;
import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.tier.copy.Purge;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Retirement;
import io.ottla.tier.format.TakeOver;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.read.Loader;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.state.CopyRules;
import io.ottla.tier.store.SideBySide;
import io.ottla.tier.work.BackupSettings;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.JobReport;
import io.ottla.tiernode.job.TierContext;
import io.ottla.tiernode.save.AccessRules;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** Surveys the folder of a lost cluster: its topics, and its saved states. Blocks. */
record LostCluster(Execution on, String from, Wish wish) {
    Optional<Survey> survey() throws IOException {
        TierContext context = on.context();
        Job job = on.job();
        TopicSurvey topics = new TopicSurvey(on, wish);
        Restorer restorer = topics.restorer(wish.topic().isEmpty());
        if (!restorer.clusters().contains(from)) {
            job.fail("cluster", from, "the store has no such cluster; 'ottla tier restore' lists those that it has");
            return Optional.empty();
        }
        // The state is read first, so that a cluster that still runs has stored all that the state names.
        SavedStates states = new SavedStates(on.store(), new Keys(from));
        Optional<StateIndex> index = states.newestExcept(context.storeId(), note -> job.note("state", "", note));
        Map<String, StatePart.Tiered> saved = states.tieredTopics(index);
        Optional<StatePart.Backup> backup = states.backup(index);
        RestorePoint point = RestorePoint.of(states, context.storeId());
        long savedMs = index.map(StateIndex::savedMs).orElse(0L);
        Map<TopicIdPartition, Survey.Range> owned = new HashMap<>();
        Set<String> ownedFolders = takenOver(owned);
        Set<String> names =
                owned.keySet().stream().map(TopicIdPartition::topic).collect(Collectors.toCollection(HashSet::new));
        List<FoundTopic> eligible = eligible(
                restorer.all(
                        context.lostFolders(restorer, from).stream()
                                .filter(one -> !ownedFolders.contains(one))
                                .toList(),
                        name -> !names.contains(name) && wish.includes(name)),
                saved,
                savedMs);
        List<FoundTopic> found = restorer.bestOf(eligible);
        tellOfLongerCopies(eligible, found);
        found.forEach(one -> names.add(one.name()));
        tellOfMissing(saved, names);
        if (index.isEmpty() && wish.topic().isEmpty() && found.stream().anyMatch(FoundTopic::isBackup)) {
            wish.tellOfLack(job, "state", "", "the backup has none, so nothing tells which topics it had");
        }
        TopicTakeOver.signOfLife(context, index)
                .filter(any -> wish.takeOver())
                .ifPresent(sign -> job.note(
                        "cluster", from, sign + ". If it does, --take-over deletes objects that it still reads"));
        if (names.isEmpty() && (wish.topic().isPresent() || backup.isEmpty())) {
            job.fail(
                    "cluster",
                    from,
                    context.nothingOf(
                            from,
                            "the store has no topic "
                                    + wish.topic().map(name -> name + " ").orElse("") + "of it"));
            return Optional.empty();
        }
        List<FoundTopic> others = found.stream()
                .filter(one -> !RestorePlan.isPlacement(one, found))
                .toList();
        Map<String, List<Long>> ends = storedEnds(restorer, saved, found);
        found.stream().filter(one -> !others.contains(one)).forEach(one -> ends.remove(one.folder()));
        Optional<RestorePoint.Saved> chosen = point.chosen(job, ends, others);
        boolean exact = point.isExact(chosen, others);
        List<Survey.Topic> surveyed = new ArrayList<>();
        for (FoundTopic one : found) {
            List<TierPointer> pointers = SourceOffsets.rewound(
                            job, new Loader(context.indexes(on.store())), one, chosen, point)
                    .pointers();
            Instant whole = point.wholeUntil(one);
            Optional<TierChange.Mirror> mirror = mirror(backup, one, Math.max(0, savedMs - whole.toEpochMilli()));
            surveyed.add(topics.of(
                    point.withAdopted(one),
                    Optional.ofNullable(saved.get(one.folder()))
                            .map(StatePart.Tiered::ends)
                            .orElse(List.of()),
                    Optional.of(whole).filter(any -> !exact || backup.isEmpty()),
                    change -> change.as(pointers, mirror)));
        }
        job.note(
                "state",
                "",
                index.isPresent()
                        ? "it was saved at " + Instant.ofEpochMilli(savedMs)
                        : "the store has no saved state, so offsets, schemas, quotas and ACLs are lost");
        Survey.Groups groups = Survey.Groups.NONE;
        Optional<Survey.State> state = Optional.empty();
        if (index.isPresent()) {
            groups = new Survey.Groups(
                    topics.groups(states, index.get(), point.rewinding(job, chosen)), false, exact || backup.isEmpty());
            if (exact && backup.isPresent()) {
                job.note(
                        "state",
                        "",
                        "the topics end where they did when it was saved, and later records are lost. If the clients were stopped by then, nothing is repeated");
            }
            state = Optional.of(state(states, index.get(), backup));
        }
        return Optional.of(new Survey(
                Survey.Here.of(context),
                wish,
                surveyed,
                List.of(),
                List.of(),
                owned,
                groups,
                state,
                new SchemaSurvey(on, states).ofLost(index, wish)));
    }

    /**
     * The folders that count. A replaced copy counts while its topic lives, because the new one may be unfinished. A deleted topic counts
     * only if the operator names it, and no other has its name.
     */
    private List<FoundTopic> eligible(List<FoundTopic> all, Map<String, StatePart.Tiered> saved, long savedMs) {
        Set<Uuid> living = saved.values().stream()
                .map(one -> one.topicId().orElse(one.id()))
                .collect(Collectors.toCollection(HashSet::new));
        // A later state that names a deleted topic is of a cluster that went back in time.
        all.stream()
                .filter(one -> one.retired()
                        .filter(since -> since.why() == Tombstone.Kept.DELETED && since.sinceMs() >= savedMs)
                        .isPresent())
                .forEach(one -> living.remove(one.topicId()));
        // A deleted topic also keeps the folders that it has taken over.
        Set<String> kept = all.stream()
                .filter(one -> one.retired().isPresent() && !living.contains(one.topicId()))
                .flatMap(one -> one.folders().stream())
                .collect(Collectors.toSet());
        List<FoundTopic> live =
                all.stream().filter(one -> !kept.contains(one.folder())).toList();
        if (wish.topic().isPresent() && live.isEmpty()) {
            return all;
        }
        all.stream()
                .filter(one -> kept.contains(one.folder()))
                .forEach(one -> on.job()
                        .skip(
                                "folder",
                                one.folder(),
                                "it holds a deleted topic or a former copy, " + one.name()
                                        + (live.stream()
                                                        .anyMatch(other ->
                                                                other.name().equals(one.name()))
                                                ? ""
                                                : "; --topic brings it back")));
        return live;
    }

    /** The operator deletes the lost cluster's folder after a restore that has not failed. */
    private void tellOfLongerCopies(List<FoundTopic> all, List<FoundTopic> chosen) {
        for (FoundTopic one : chosen) {
            all.stream()
                    .filter(other -> other.isBackup()
                            && one.isBackup()
                            && other.topicId().equals(one.topicId())
                            && other.goesBeyond(one)
                            && !CopyRules.isRewrittenAtStart(one.name()))
                    .forEach(
                            other -> on.job()
                                    .add(
                                            wish.acceptsLoss() ? JobReport.Outcome.NOTE : JobReport.Outcome.FAILED,
                                            "folder",
                                            other.folder(),
                                            "it has other and later records of " + one.name() + " than " + one.folder()
                                                    + ". To get them instead, delete the topic, move that folder away and run the command again; --accept-loss goes on without them"));
        }
    }

    private void tellOfMissing(Map<String, StatePart.Tiered> saved, Set<String> present) throws IOException {
        for (StatePart.Tiered one : saved.values()) {
            String folder = new Keys(from).topic(one.id());
            if (!present.contains(one.name())
                    && wish.includes(one.name())
                    && !Purge.isMarked(on.store(), folder)
                    && Retirement.of(on.store(), folder).isEmpty()) {
                wish.tellOfLack(
                        on.job(),
                        "topic",
                        one.name(),
                        "it was " + (one.topicId().isPresent() ? "backed up" : "tiered")
                                + ", and the store has no manifest of it in " + folder);
            }
        }
    }

    /**
     * The folders that an earlier run has taken over. The metadata gives their topics' ranges, because this cluster deletes the manifests that
     * it has replaced.
     */
    private Set<String> takenOver(Map<TopicIdPartition, Survey.Range> ranges) throws IOException {
        Set<String> folders = new HashSet<>();
        for (TopicImage one : on.context().tieredTopics(wish.topic())) {
            TieredTopic tiered = on.context().image().tiers().topic(one.id());
            if (tiered.adopted().stream().noneMatch(folder -> folder.startsWith(from + "/"))) {
                continue;
            }
            on.job().skip("topic", one.name(), "it is restored already");
            for (String folder : tiered.adopted()) {
                if (new Purge(on.store()).holdsAnotherManifest(folder)) {
                    on.job()
                            .fail(
                                    "topic",
                                    one.name(),
                                    "its folder " + folder
                                            + " has got manifests since, whose records it lacks. Restore them in another cluster before you delete this topic, because that deletes the objects that it owns");
                }
                folders.add(folder);
                one.partitions().stream()
                        .map(PartitionImage::partition)
                        .forEach(number -> ranges.put(
                                new TopicIdPartition(Keys.idOf(folder), number, one.name()),
                                new Survey.Range(
                                        tiered.pointer(number).start(),
                                        tiered.pointer(number).next())));
            }
        }
        return folders;
    }

    /**
     * Where the store's records of the lost cluster's topics end, by their folders. A topic counts whether or not this run restores it,
     * because a later run may, and that changes no offset.
     */
    private Map<String, List<Long>> storedEnds(
            Restorer restorer, Map<String, StatePart.Tiered> saved, List<FoundTopic> found) throws IOException {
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
            on.job().sawPartition();
            return restorer.partition(one.getKey() + "/" + one.getValue(), one.getValue())
                    .pointer()
                    .next();
        });
        for (int index = 0; index < unseen.size(); index++) {
            Objects.requireNonNull(ends.get(unseen.get(index).getKey())).add(seen.get(index));
        }
        return ends;
    }

    /** Present if the topic followed a link. Its copy lacks what came in the last {@code behindMs} before the state. */
    private static Optional<TierChange.Mirror> mirror(
            Optional<StatePart.Backup> backup, FoundTopic topic, long behindMs) {
        return backup.stream()
                .flatMap(one -> one.mirrors().stream())
                .filter(one -> one.topicId().equals(topic.topicId()))
                .findAny()
                .map(one -> new TierChange.Mirror(
                        one.link(), one.sourceTopicId(), Math.max(0, one.syncedAtMs() - behindMs)));
    }

    private Survey.State state(SavedStates states, StateIndex index, Optional<StatePart.Backup> backup)
            throws IOException {
        Set<String> uncopied = new TreeSet<>();
        states.visit(index, StateIndex.Kind.UNTIERED_TOPICS, part -> uncopied.addAll(part.untieredTopics()));
        List<StatePart.Quota> quotas = new ArrayList<>();
        states.visit(index, StateIndex.Kind.QUOTAS, part -> quotas.addAll(part.quotas()));
        List<StatePart.Acl> acls = new ArrayList<>();
        states.visit(index, StateIndex.Kind.ACLS, part -> acls.addAll(part.acls()));
        AccessRules rules = new AccessRules(on.admin());
        return new Survey.State(
                backup.isPresent(),
                uncopied,
                backup.isPresent() && wish.topic().isEmpty() ? settings(backup.get()) : Optional.empty(),
                quotas,
                rules.quotas().keySet(),
                acls,
                rules.acls().map(Set::copyOf));
    }

    /**
     * The saved settings, with the secrets if this node has their key. Empty if it lacks the key and the operator has not given the secrets
     * up.
     */
    private Optional<StatePart.Settings> settings(StatePart.Backup backup) throws IOException {
        BackupSettings own = on.context().backup();
        if (!backup.leftOut().isEmpty()) {
            on.job()
                    .skip(
                            "secrets",
                            "",
                            "the lost cluster had no " + BackupSettings.KEY + ", so its backup lacks "
                                    + String.join(", ", backup.leftOut()));
        }
        if (backup.secrets().isEmpty()) {
            return Optional.of(backup.open());
        }
        StatePart.Sealed sealed = backup.secrets().get();
        if (!own.keys().has(sealed.keyId())) {
            wish.tellOfKey(on.job(), "secrets", "of users, links and settings", own);
            return Optional.of(backup.open()).filter(any -> wish.acceptsLoss());
        }
        StatePart.Settings secrets = TierCodec.decode(
                "of the secrets",
                own.keys().open(sealed.salt(), 0, sealed.bytes()),
                OptionalInt.empty(),
                StatePart.Settings.class);
        return Optional.of(new StatePart.Settings(
                Stream.concat(backup.open().settings().stream(), secrets.settings().stream())
                        .toList(),
                secrets.users()));
    }
}

package io.ottla.server.folders;

import akka.actor.typed.ActorSystem;
import io.ottla.actors.earlier.FolderLevel;
import io.ottla.actors.journal.PrivateFiles;
import io.ottla.actors.journal.QuorumFolder;
import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.membership.Admission;
import io.ottla.actors.membership.Membership;
import io.ottla.actors.membership.MembershipSettings;
import io.ottla.actors.membership.MembershipSettings.Belonging;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.LogDirNames;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.NodeSettings;
import io.ottla.server.options.Roles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folders of a node as they were found at its start. Folders of another node or of different clusters are refused.
 *
 * @param journal the node's part of the metadata journal
 * @param logDirs the partitions' logs
 * @param absent folders of partitions' logs that cannot be used: their disks failed or are not mounted
 * @param known the log directories of the last start
 * @param owner the cluster and node they belong to; empty if they are new
 * @param journalIsLost whether the log directories have been used, but the journal is missing
 */
public record FoundFolders(
        Path journal,
        List<Path> logDirs,
        List<Path> absent,
        KnownLogDirs known,
        Optional<Belonging> owner,
        boolean journalIsLost) {
    private static final Logger log = LoggerFactory.getLogger(FoundFolders.class);
    private static final String JOURNAL = "quorum";
    private static final KnownVoters NO_VOTERS = new KnownVoters(0, 0, List.of());

    /**
     * Looks at the folders and makes those that are not there.
     *
     * @param dataDir holds the journal
     * @throws StartFailure if a folder cannot be used
     */
    public static FoundFolders look(Path dataDir, NodeSettings settings) {
        return watch(dataDir, settings).during(() -> find(dataDir, settings));
    }

    private static SlowFolders watch(Path dataDir, NodeSettings settings) {
        return new SlowFolders(
                Stream.concat(Stream.of(dataDir), settings.logDirs().stream()).toList());
    }

    private static FoundFolders find(Path dataDir, NodeSettings settings) {
        Path journal = journal(dataDir);
        KnownLogDirs known = KnownLogDirs.read(dataDir, journal);
        boolean hasJournal = MetaProperties.load(journal).isPresent();
        List<Path> absent = hasJournal ? absent(settings, known) : List.of();
        List<Path> usable =
                settings.logDirs().stream().filter(dir -> !absent.contains(dir)).toList();
        usable.forEach(FoundFolders::checkUsable);
        Optional<Belonging> owner = owner(journal, usable, settings.nodeId());
        return new FoundFolders(journal, usable, absent, known, owner, owner.isPresent() && !hasJournal);
    }

    /** Whether the node with this data folder has run beside others. Creates nothing. */
    public static boolean havePeers(Path dataDir) {
        return Membership.hasHadPeers(dataDir.resolve(JOURNAL));
    }

    /** Whether the node has a journal, and an earlier release may have written it at a level that has to migrate. */
    public boolean mayNeedMigration() {
        return owner.isPresent() && !journalIsLost && !FolderLevel.isMarked(journal);
    }

    /** What the membership needs to know of the folders and of the node's options. */
    public MembershipSettings membership(NodeOptions options, NodeSettings settings, ActorSystem<?> system) {
        return new MembershipSettings(
                journal,
                options.join().addresses(),
                journalIsLost || Roles.withoutBroker(settings.broker()).isPresent()
                        ? 0
                        : options.join().expected(options.reachedAt()),
                settings.nodeId(),
                owner.filter(_ -> !journalIsLost),
                owner.filter(_ -> journalIsLost),
                owner.isEmpty() && options.mayHaveBeenInACluster(),
                mayNeedMigration() ? FolderLevel.unmigrated(journal, system) : Optional.empty());
    }

    /**
     * Checks the folders without creating or changing anything.
     *
     * @throws StartFailure if a folder is unusable, or belongs to Apache Kafka, another cluster or another node,
     *     or if every log directory is missing
     */
    public static void check(NodeOptions options, NodeSettings settings) {
        watch(options.dataDir(), settings).run(() -> examine(options, settings));
    }

    private static void examine(NodeOptions options, NodeSettings settings) {
        Path dataDir = options.dataDir();
        List<Path> logDirs = settings.logDirs();
        Path journal = dataDir.resolve(JOURNAL);
        logDirs.forEach(KafkaFolders::refuse);
        List<Path> folders = new ArrayList<>(logDirs);
        if (MetaProperties.load(journal).isEmpty()) {
            Roles.withoutBroker(settings.broker())
                    .ifPresent(roles -> options.join().checkWithoutBroker(options.reachedAt()));
            KafkaFolders.refuse(dataDir);
            folders.add(dataDir);
            folders.forEach(FoundFolders::checkCreatable);
        }
        Optional<Belonging> owner =
                owner(journal, folders.stream().filter(Files::isWritable).toList(), settings.nodeId());
        if (MetaProperties.load(journal).isPresent()) {
            var _ = missing(settings, KnownLogDirs.read(dataDir, journal));
        } else if (owner.isPresent()
                && options.join().addresses().stream()
                        .allMatch(options.reachedAt().nodeAddress()::equals)) {
            throw StartFailure.failed(
                    "the log directories have been used before, but the metadata journal " + journal + " is missing."
                            + " In a cluster with other voters, start with --join and their addresses to copy it. On the only voter, mount its"
                            + " volume, or restore it from a backup and run 'ottla cluster recover --execute'. If the folders belong to Apache Kafka, "
                            + KafkaFolders.MIGRATION);
        } else if (owner.isPresent()) {
            // The list of the log directories is gone with the journal, perhaps because their common volume is not
            // mounted.
            logDirs.stream()
                    .filter(dir -> MetaProperties.load(dir).isEmpty()
                            && !settings.replacedLogDirs().contains(dir))
                    .findFirst()
                    .ifPresent(dir -> {
                        throw StartFailure.failed(KnownLogDirs.whyMissing(dir));
                    });
        }
    }

    /** The log directories that are not what they were. One that cannot be written to has failed, which is another cause. */
    private static List<Path> missing(NodeSettings settings, KnownLogDirs known) {
        List<Path> missing = known.missing(settings.logDirs(), settings.replacedLogDirs()).stream()
                .filter(dir -> Files.notExists(dir) || (Files.isDirectory(dir) && Files.isWritable(dir)))
                .toList();
        if (missing.size() == settings.logDirs().size()) {
            throw StartFailure.failed(KnownLogDirs.whyMissing(missing.get(0)));
        }
        return missing;
    }

    private static void checkCreatable(Path folder) {
        Path existing = LogDirNames.nearestExisting(folder);
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw StartFailure.failed("cannot use " + folder + ", because " + existing
                    + " is not a writable folder: change its permissions, or choose another with --data or log.dirs");
        }
    }

    /** The cluster and node that all formatted folders must agree on. */
    private static Optional<Belonging> owner(Path journal, List<Path> usable, Optional<Integer> wantedNodeId) {
        List<Path> all = new ArrayList<>(List.of(journal));
        all.addAll(usable);

        List<Formatted> formatted = new ArrayList<>();
        all.forEach(
                folder -> MetaProperties.load(folder).ifPresent(meta -> formatted.add(new Formatted(folder, meta))));
        checkAgreement(formatted, wantedNodeId);
        return formatted.stream()
                .findFirst()
                .map(first ->
                        new Belonging(first.meta().clusterId(), first.meta().nodeId()));
    }

    /** The folder of the metadata journal, made if it is not there. */
    public static Path journal(Path dataDir) {
        Path journal = dataDir.resolve(JOURNAL);
        checkUsable(journal);
        return journal;
    }

    /**
     * Formats those that are new for this cluster and node; the journal first, so that the others are never met without it.
     *
     * @param reachedAt where other nodes reach this one
     */
    public DataFolders format(Admission admission, NodeAddress reachedAt) {
        if (QuorumFolder.read(journal).isEmpty() && journalIsLost) {
            log.warn(
                    "the metadata journal {} was missing; this node copies it from the other voters and keeps its logs",
                    journal);
            // Never an id that it may have voted under (safety rule Q5).
            QuorumFolder.format(journal, NO_VOTERS, UUID.randomUUID());
        } else if (QuorumFolder.read(journal).isEmpty() && owner.isEmpty()) {
            known.begin();
            QuorumFolder.format(journal, admission.firstVoters().orElse(NO_VOTERS), admission.directoryId());
        }
        formatIfNew(
                journal,
                admission,
                new Uuid(
                        admission.directoryId().getMostSignificantBits(),
                        admission.directoryId().getLeastSignificantBits()));
        for (Path logDir : logDirs) {
            formatIfNew(logDir, admission, Uuid.randomUuid());
        }
        known.remember(logDirs, absent);
        QuorumFolder quorum = QuorumFolder.prepare(journal, admission.nodeId(), reachedAt);
        return new DataFolders(journal, logDirs, admission.clusterId(), admission.nodeId(), quorum.directoryId());
    }

    private record Formatted(Path folder, MetaProperties meta) {}

    private static void formatIfNew(Path folder, Admission admission, Uuid directoryId) {
        if (MetaProperties.load(folder).isEmpty()) {
            new MetaProperties(admission.clusterId(), admission.nodeId(), directoryId).save(folder);
        }
    }

    /** A node that has run before does without a log directory that has failed or is missing, but not without all of them. */
    private static List<Path> absent(NodeSettings settings, KnownLogDirs known) {
        List<Path> missing = missing(settings, known);
        Map<Path, String> absent = new LinkedHashMap<>();
        for (Path logDir : settings.logDirs()) {
            try {
                if (missing.contains(logDir)) {
                    absent.put(logDir, KnownLogDirs.whyMissing(logDir));
                } else {
                    checkUsable(logDir);
                }
            } catch (StartFailure failure) {
                absent.put(logDir, String.valueOf(failure.getMessage()));
            }
        }
        if (absent.size() == settings.logDirs().size()) {
            throw StartFailure.failed(absent.values().iterator().next());
        }
        absent.values().forEach(why -> log.error("{}; until then its replicas are offline", why));
        if (!settings.replacedLogDirs().isEmpty()) {
            log.warn(
                    "{} count as replaced: leave --replaced-log-dir out of the next start, or a volume that is not mounted goes unnoticed",
                    settings.replacedLogDirs());
        }
        return List.copyOf(absent.keySet());
    }

    private static void checkUsable(Path folder) {
        try {
            // The journal holds the cluster's secret, and the logs hold the passwords of connectors.
            PrivateFiles.createFolder(folder);
        } catch (IOException e) {
            throw StartFailure.failed(
                    "cannot make the folder " + folder + " (" + e.getMessage() + "): choose another with --data", e);
        }
        if (!Files.isWritable(folder)) {
            throw StartFailure.failed("cannot write to the folder " + folder
                    + ": give this user the right to, or choose another with --data");
        }
    }

    private static void checkAgreement(List<Formatted> formatted, Optional<Integer> wantedNodeId) {
        for (Formatted one : formatted) {
            MetaProperties first = formatted.get(0).meta();
            if (!one.meta().clusterId().equals(first.clusterId())) {
                throw StartFailure.failed(
                        one.folder() + " belongs to cluster " + one.meta().clusterId() + ", but "
                                + formatted.get(0).folder() + " to cluster " + first.clusterId()
                                + ": name only folders of one node, or correct a damaged meta.properties");
            }
            if (one.meta().nodeId() != wantedNodeId.orElse(first.nodeId())) {
                throw StartFailure.failed(one.folder() + " belongs to node "
                        + one.meta().nodeId() + ", not to node " + wantedNodeId.orElse(first.nodeId())
                        + ": correct --node-id (node.id), or choose another folder with --data");
            }
        }
    }
}

package io.ottla.tiernode.status;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import io.ottla.actors.config.TierSettings;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.TierAdmin;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.work.PartitionStatus;
import io.ottla.tier.work.WorkStatus;
import io.ottla.tiernode.job.TierContext;
import io.ottla.web.peer.PeerClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/** Joins the metadata with what each broker knows of the partitions that it leads. No method blocks. */
public record StatusCollector(TierContext context, PeerClient peers, Supplier<Optional<String>> whyUnsaved) {
    public static final String PATH = "/tier/node";

    /** Only a node can prove this principal, because logins yield the type User. */
    public static final String PRINCIPAL = "Node:tier";

    private static final long TIMEOUT_MS = 5_000;
    private static final long MAX_BYTES = 32L << 20;
    private static final String NO_STORE =
            "it has no store: set " + TierSettings.SYSTEM_ENABLE + "=true and " + TierSettings.URL;

    /** What one broker tells. {@code deletions} has all its problems with a store that it has found, also {@code lacksState}. */
    public record Share(
            @Nullable String store,
            @Nullable String deletions,
            List<TierStatus.PartitionRow> partitions,
            List<BackupRows.Told> backups,
            boolean lacksState) {

        static Share without(String why) {
            return new Share(why, null, List.of(), List.of(), false);
        }
    }

    public Share own(Optional<String> topic, boolean flushes) {
        context.admin().get().filter(admin -> flushes).ifPresent(admin -> admin.flush(topic));
        Optional<WorkStatus> work = context.admin().get().map(TierAdmin::status);
        if (work.isEmpty()) {
            return Share.without(NO_STORE);
        }
        WorkStatus status = work.get();
        Optional<String> unsaved = whyUnsaved.get();
        return new Share(
                status.store().map(Blockage::text).orElse(null),
                otherProblems(status, unsaved),
                status.partitions().stream()
                        .filter(one -> topic.map(one.id().topic()::equals).orElse(true))
                        .map(one -> row(one, status.store()))
                        .toList(),
                new BackupRows(context).own(status, topic),
                unsaved.isPresent());
    }

    /** The text names no topic, because the caller may not be allowed to see it. */
    private @Nullable String otherProblems(WorkStatus status, Optional<String> unsaved) {
        Map<TopicIdPartition, String> reads =
                context.admin().get().map(TierAdmin::failingReads).orElse(Map.of());
        List<String> problems = new ArrayList<>();
        reads.values().stream()
                .sorted()
                .findFirst()
                .ifPresent(reason -> problems.add("it cannot read " + reads.size()
                        + (reads.size() == 1 ? " partition: " : " partitions, such as: ") + reason));
        status.deletions().ifPresent(one -> problems.add("it cannot delete: " + one.text()));
        status.backlog().ifPresent(one -> problems.add(one.text()));
        status.backup().fault().ifPresent(problems::add);
        if (!status.backup().onlyCopies().isEmpty()) {
            problems.add("a former copy has records that its topic lacks; 'ottla tier undelete' lists it");
        }
        unsaved.ifPresent(text -> problems.add("it " + text));
        return problems.isEmpty() ? null : String.join("; ", problems);
    }

    private TierStatus.PartitionRow row(PartitionStatus status, Optional<Blockage> store) {
        TierPointer pointer = context.pointer(status.id());
        Optional<Blockage> blockage = status.blockage().or(() -> store);
        boolean open = status.localStart() >= 0;
        return new TierStatus.PartitionRow(
                status.id().topic(),
                status.id().partition(),
                context.broker().nodeId(),
                pointer.start(),
                open ? Math.max(pointer.start(), status.localStart()) : null,
                pointer.next(),
                pointer.totals().bytes(),
                open ? status.localBytes() : null,
                open ? status.lagBytes() : null,
                open ? status.lagMs() : null,
                open ? status.unstoredMs() : null,
                blockage.map(one -> one.reason().label()).orElse(null),
                blockage.map(Blockage::text).orElse(null),
                status.dropped().orElse(null));
    }

    /** It never fails: a broker that does not answer is a part of the status. */
    public CompletableFuture<TierStatus> collect(Optional<String> topic) {
        return collect(topic, false);
    }

    /** Like {@link #collect(Optional)}, but each broker also seals and copies the partitions that it leads. */
    public CompletableFuture<TierStatus> flush(Optional<String> topic) {
        return collect(topic, true);
    }

    private CompletableFuture<TierStatus> collect(Optional<String> topic, boolean flushes) {
        MetadataImage image = context.image();
        Map<Integer, CompletableFuture<Share>> asked = new TreeMap<>();
        image.brokers().keySet().forEach(id -> asked.put(id, ask(image, id, topic, flushes)));
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> {
                    Map<Integer, Share> shares = new TreeMap<>();
                    asked.forEach((id, share) -> shares.put(id, share.join()));
                    return join(image, topic, shares);
                });
    }

    private CompletableFuture<Share> ask(MetadataImage image, int id, Optional<String> topic, boolean flushes) {
        if (id == context.broker().nodeId()) {
            return CompletableFuture.completedFuture(own(topic, flushes));
        }
        if (image.liveBroker(id).isEmpty()) {
            return CompletableFuture.completedFuture(Share.without("it is down"));
        }
        String target = PATH + "?flush=" + flushes
                + topic.map(name -> "&topic=" + URLEncoder.encode(name, StandardCharsets.UTF_8))
                        .orElse("");
        return peers.send(id, target, HttpRequest.create(), PRINCIPAL)
                .thenCompose(response ->
                        peers.body(response, MAX_BYTES, TIMEOUT_MS).thenApply(body -> parse(response, body)))
                .toCompletableFuture()
                .orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(
                        failure -> Share.without("its HTTP port does not answer: " + TierContext.reason(failure)));
    }

    private static Share parse(HttpResponse response, ByteString body) {
        if (!response.status().isSuccess()) {
            throw new IllegalStateException("status " + response.status().intValue());
        }
        try {
            return TierStatus.MAPPER.readValue(body.toArray(), Share.class);
        } catch (IOException malformed) {
            throw new UncheckedIOException(malformed);
        }
    }

    private TierStatus join(MetadataImage image, Optional<String> name, Map<Integer, Share> shares) {
        List<TierStatus.BrokerRow> brokers = new ArrayList<>();
        Map<Led, TierStatus.PartitionRow> told = new HashMap<>();
        shares.forEach((id, share) -> {
            brokers.add(new TierStatus.BrokerRow(
                    id,
                    share.store() == null && image.tiers().reachedBy().contains(id),
                    share.store() != null ? share.store() : share.deletions()));
            share.partitions().forEach(row -> told.put(new Led(id, row.topic(), row.partition()), row));
        });
        List<TierStatus.PartitionRow> rows = new ArrayList<>();
        for (TopicImage topic : context.tieredTopics(name)) {
            for (PartitionImage partition : topic.partitions()) {
                TierStatus.PartitionRow row =
                        told.get(new Led(partition.leader(), topic.name(), partition.partition()));
                rows.add(row != null ? row : untold(topic, partition));
            }
        }
        BackupRows backup = new BackupRows(context);
        Map<Integer, List<BackupRows.Told>> ofBackup = new HashMap<>();
        shares.forEach((id, share) -> ofBackup.put(id, share.backups()));
        boolean savesState = brokers.stream().anyMatch(TierStatus.BrokerRow::foundStore)
                && shares.values().stream().noneMatch(Share::lacksState);
        return new TierStatus(
                brokers, rows, backup.exist(name) ? backup.join(image, name, ofBackup, rows, savesState) : null);
    }

    private record Led(int leader, String topic, int partition) {}

    private TierStatus.PartitionRow untold(TopicImage topic, PartitionImage partition) {
        TierPointer pointer = context.pointer(new TopicIdPartition(topic.id(), partition.partition(), topic.name()));
        return new TierStatus.PartitionRow(
                topic.name(),
                partition.partition(),
                partition.hasLeader() ? partition.leader() : null,
                pointer.start(),
                null,
                pointer.next(),
                pointer.totals().bytes(),
                null,
                null,
                null,
                null,
                "leader",
                partition.hasLeader() ? "its leader tells nothing of it" : "it has no leader",
                null);
    }
}

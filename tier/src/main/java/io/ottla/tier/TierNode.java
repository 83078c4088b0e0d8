package io.ottla.tier;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.health.Warnings;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.partition.Tiering;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.Handover;
import io.ottla.storage.LogView;
import io.ottla.storage.disk.Disk;
import io.ottla.tier.copy.Round;
import io.ottla.tier.copy.Sizes;
import io.ottla.tier.format.Keyring;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.CacheFolder;
import io.ottla.tier.read.Comparison;
import io.ottla.tier.read.IndexCache;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.read.Loader;
import io.ottla.tier.read.TierReader;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.Reasons;
import io.ottla.tier.store.StoreGate;
import io.ottla.tier.work.BackupSettings;
import io.ottla.tier.work.Lane;
import io.ottla.tier.work.StoreBinding;
import io.ottla.tier.work.TierWorker;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** The running parts of tiered storage on one node. Any thread. */
final class TierNode implements AutoCloseable {

    final NodeHost host;
    final Lanes lanes;
    final StoreGate gate;
    final Keyring keyring;
    final StoreBinding binding;
    final TierReader reader;
    final TierWorker worker;
    final LongAdder rebuilds = new LongAdder();
    final LongAdder failedRebuilds = new LongAdder();
    private final CacheFolder folder;

    TierNode(CoordinationContext node, StoreGate.Opener opener, Path dataDir, Lanes lanes) {
        Supplier<BrokerSettings> settings = node.node().settings();
        this.lanes = lanes;
        keyring = BackupSettings.of(settings.get()).keys();
        host = new NodeHost(node, lanes);
        gate = new StoreGate(
                opener,
                () -> settings.get().getLong("remote.log.manager.copy.max.bytes.per.second"),
                () -> settings.get().getLong("remote.log.manager.fetch.max.bytes.per.second"));
        IndexCache indexes =
                new IndexCache(() -> settings.get().getLong("remote.log.index.file.cache.total.size.bytes"));
        binding = new StoreBinding(
                gate::at,
                gate::pause,
                new Keys(node.node().clusterId()),
                node.node().metadata()::image,
                indexes,
                keyring);
        folder = new CacheFolder(
                Disk.real(),
                settings.get()
                        .findString("ottla.tier.cache.dir")
                        .filter(name -> !name.isBlank())
                        .map(Path::of)
                        .orElse(dataDir.resolve("tier-cache")),
                settings.get().getLong("ottla.tier.cache.bytes"));
        reader = new TierReader(host.forReaders(binding), indexes, folder);
        SecureRandom random = new SecureRandom();
        worker = new TierWorker(
                host,
                binding,
                new Round.Tools(Sizes.DEFAULT, job -> lanes.execute(Lane.PIECES, job), random::nextLong));
        Runnable alongside = () -> {
            lanes.resize();
            reader.tend(node.node().metadata().image().tiers());
            indexes.expire(Uptime.ms(), settings.get().getLong("remote.log.index.file.cache.ttl.ms"));
        };
        ActorSystem<?> system = node.node().system();
        host.bind(system.systemActorOf(TierActor.create(worker, alongside), "tier", DispatcherSelector.blocking()));
        lanes.execute(Lane.READ, folder::prepareOrWarn);
        Warnings.of(system).add((nowMs, found) -> {
            worker.status().look(nowMs, found);
            reader.look(found);
        });
    }

    CompletableFuture<Handover> handover(TierPointer pointer, long leastOffset) {
        return forRebuild(indexes -> indexes.handover(pointer, leastOffset));
    }

    CompletableFuture<OptionalLong> firstDifference(TierPointer pointer, LogView log) {
        return forRebuild(
                indexes -> new Comparison(indexes.catalog(pointer.manifest().orElseThrow()), log).firstDifference());
    }

    CompletableFuture<Optional<Tiering.Loaded>> load(TierPointer load, long offset, Tiering.Tail tail) {
        CompletableFuture<Optional<Tiering.Loaded>> result = new CompletableFuture<>();
        lanes.execute(Lane.LOAD, () -> {
            try {
                if (!result.isDone()) {
                    result.complete(new Loader(binding.forReads(Priority.OPERATOR)).load(load, offset, tail));
                }
            } catch (IOException | RuntimeException | OutOfMemoryError failure) {
                result.completeExceptionally(new IOException(Reasons.of(failure), failure));
            }
        });
        return result;
    }

    private interface Question<T> {
        T ask(Indexes indexes) throws IOException;
    }

    private <T> CompletableFuture<T> forRebuild(Question<T> question) {
        CompletableFuture<T> result = new CompletableFuture<>();
        lanes.execute(Lane.REBUILD, () -> {
            if (result.isDone()) {
                return;
            }
            rebuilds.increment();
            try {
                result.complete(question.ask(binding.forReads(Priority.REBUILD)));
            } catch (IOException | RuntimeException failure) {
                failedRebuilds.increment();
                result.completeExceptionally(new IOException(Reasons.of(failure), failure));
            }
        });
        return result;
    }

    @Override
    public void close() {
        gate.close();
        lanes.close();
        folder.close();
    }
}

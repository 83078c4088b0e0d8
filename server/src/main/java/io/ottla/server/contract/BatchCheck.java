package io.ottla.server.contract;

import io.ottla.actors.time.Uptime;
import io.ottla.limits.conventions.ContractSettings;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.limits.records.BatchRecords;
import io.ottla.limits.records.RecordLimit;
import io.ottla.parts.ContractCounts;
import io.ottla.protocol.api.records.Contracts;
import io.ottla.protocol.api.records.Contracts.Verdict;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.contract.Breach;
import io.ottla.records.contract.Contract;
import io.ottla.records.contract.ContractCheck;
import io.ottla.storage.batch.ClaimedSizes;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;

/** The full check of one batch against its topic's contract. */
final class BatchCheck implements Check {
    /** How long a batch waits for the registry. A contract that only counts delays a batch by about this much at most. */
    static final long REGISTRY_TIMEOUT_MS = 5_000;

    private static final long LONGEST_MS = 30_000;
    private static final long SLICE_MS = 20;
    private static final long DECOMPRESSOR_BYTES = 256 << 10;

    private final Contracts.Batch batch;
    private final Contract contract;
    private final RegistryView registry;
    private final ReadMemory.Account memory;
    private final Findings findings;
    private final long arrivedMs = Uptime.ms();
    private final long deadlineMs;
    private @Nullable BatchRecords records;
    private @Nullable ContractCheck check;

    /** The record that waits for the registry, or for a turn among the slow checks. */
    private @Nullable ConsumerRecord<byte[], byte[]> doubted;

    private boolean upToDate;
    private boolean slow;
    private int index;
    private volatile @Nullable Verdict verdict;

    BatchCheck(
            Contracts.Batch batch,
            Contract contract,
            RegistryView registry,
            ReadMemory.Account memory,
            ContractCounts counts) {
        this.batch = batch;
        this.contract = contract;
        this.registry = registry;
        this.memory = memory;
        findings = new Findings(batch, contract.refuses(), counts);
        long own = arrivedMs + (contract.refuses() ? LONGEST_MS : REGISTRY_TIMEOUT_MS);
        deadlineMs = batch.acknowledged() ? Math.min(own, batch.deadlineMs()) : own;
        verdict = ContractSettings.isOn(batch.settings()) ? null : Verdict.PASSED;
    }

    @Override
    public Contracts.Batch batch() {
        return batch;
    }

    @Override
    public boolean refuses() {
        return contract.refuses();
    }

    @Override
    public long arrivedMs() {
        return arrivedMs;
    }

    @Override
    public long deadlineMs() {
        return deadlineMs;
    }

    @Override
    public boolean isSlow() {
        return slow;
    }

    @Override
    public Verdict verdict() {
        return Objects.requireNonNull(verdict);
    }

    @Override
    public void caughtUp() {
        upToDate = true;
        check = null;
    }

    @Override
    public Step giveUp(String why) {
        verdict = findings.undecided(why);
        return Step.DONE;
    }

    @Override
    public Step advance() {
        long pauseAtMs = Uptime.ms() + SLICE_MS;
        while (verdict == null) {
            long nowMs = Uptime.ms();
            if (nowMs > deadlineMs
                    || (batch.acknowledged() && !batch.context().connection().isOpen())) {
                return giveUp("the check has not ended in time");
            }
            if (nowMs > pauseAtMs && memory.tryHold(DECOMPRESSOR_BYTES)) {
                return Step.PAUSED;
            }
            ConsumerRecord<byte[], byte[]> record = doubted == null ? next() : doubted;
            Step wait = record == null ? null : judge(record);
            if (wait != null) {
                return wait;
            }
        }
        return Step.DONE;
    }

    /** Null if there is a verdict instead. */
    private @Nullable ConsumerRecord<byte[], byte[]> next() {
        try {
            if (records == null) {
                // A line that has formed behind one new schema would else never drain under a fast producer.
                KnownSchemas known = registry.known();
                if (IdSkim.admits(batch.records().buffer(), contract, id -> known.hasAdmitted(contract, id))) {
                    verdict = Verdict.PASSED;
                    return null;
                }
                ClaimedSizes.checkBlocks(batch.records().buffer().slice());
                records = new BatchRecords(batch.partition(), batch.records().firstBatch(), BufferSupplier.NO_CACHING);
            }
            if (!records.next()) {
                verdict = findings.decided();
            } else if (records.bytesToRead() > RecordLimit.LARGE_BYTES
                    && !memory.tryHold(ReadMemory.COPIES * records.bytesToRead())) {
                giveUp("other checks hold the memory for large records");
            } else {
                return records.read(Optional.empty());
            }
        } catch (KafkaException | IllegalArgumentException | IndexOutOfBoundsException malformed) {
            // The log refuses it first, and says why.
            findings.add(index, new Breach(Breach.Cause.UNCHECKABLE, "The record is malformed", false));
            verdict = findings.decided();
        }
        return null;
    }

    /** Null unless the record must wait. */
    private @Nullable Step judge(ConsumerRecord<byte[], byte[]> record) {
        if (check == null) {
            KnownSchemas known = registry.known();
            check = new ContractCheck(
                    contract, known, slow ? DecodeLimit.OF_NODE : DecodeLimit.BRIEF, id -> known.admit(contract, id));
        }
        Breach breach = check.judge(record).orElse(null);
        if (breach != null && breach.mayBeOutdated() && !upToDate) {
            doubted = record;
            return Step.NEEDS_REGISTRY;
        }
        if (breach != null && breach.cause() == Breach.Cause.UNCHECKABLE && !slow) {
            doubted = record;
            slow = true;
            check = null;
            return Step.PAUSED;
        }
        doubted = null;
        if (breach != null) {
            findings.add(index, breach);
            // Each further record could cost as much.
            verdict = breach.cause() == Breach.Cause.UNCHECKABLE ? findings.decided() : null;
        }
        index++;
        return null;
    }

    @Override
    public void close() {
        if (records != null) {
            records.close();
        }
        memory.close();
    }
}

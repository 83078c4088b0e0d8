package io.ottla.storage.partition;

import io.ottla.storage.AppendChunk;
import io.ottla.storage.LogState;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.append.AppendResult.Appended;
import io.ottla.storage.append.AppendResult.Rejected;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.producer.SequenceCheck;
import io.ottla.storage.producer.SequencedBatch;
import java.util.Optional;
import org.apache.kafka.common.record.TimestampType;

/** Checks an append against the producer state, and answers it if it is a duplicate or must be rejected. */
final class ProducerGate {
    private ProducerGate() {}

    /** Empty when the chunk is to be written. */
    static Optional<AppendResult> check(AppendChunk chunk, AppendContext append, LogState log) {
        AppendOrigin origin = append.origin();
        for (SequencedBatch batch : chunk.sequenced()) {
            Optional<AppendResult> decided = decide(log.producers.check(batch, origin), log);
            if (decided.isPresent()) {
                return decided;
            }
            if (origin.isClient() && !log.producerMemory.admits(log.producers, batch.producerId())) {
                return Optional.of(new Rejected(Rejection.TOO_MANY_PRODUCERS, log.producerMemory.refusal()));
            }
        }
        return chunk.marker().flatMap(marker -> decide(log.producers.check(marker, origin), log));
    }

    private static Optional<AppendResult> decide(SequenceCheck check, LogState log) {
        if (check instanceof SequenceCheck.Refused refused) {
            return Optional.of(new Rejected(refused.reason(), refused.message()));
        }
        if (check instanceof SequenceCheck.Repeated repeated) {
            return Optional.of(new AppendResult.Repeated(repeated.below(), log.logStart()));
        }
        return check instanceof SequenceCheck.Duplicate first ? Optional.of(again(first, log)) : Optional.empty();
    }

    private static Appended again(SequenceCheck.Duplicate first, LogState log) {
        boolean logAppendTime = log.config.timestampType() == TimestampType.LOG_APPEND_TIME;
        return new Appended(
                first.baseOffset(),
                first.lastOffset(),
                logAppendTime ? first.timestampMs() : BatchHeader.NONE,
                log.logStart(),
                true,
                0,
                (int) (first.lastOffset() - first.baseOffset()) + 1);
    }
}

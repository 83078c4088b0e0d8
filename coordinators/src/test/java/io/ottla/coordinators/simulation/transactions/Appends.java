package io.ottla.coordinators.simulation.transactions;

import io.ottla.actors.marker.MarkerBatch;
import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.partition.state.TransactionCheck;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.simulation.cluster.ReplicaAccess;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.producer.ProducerStateSummary;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Turns payloads into real batches, and sends them to a replica. */
record Appends(TransactionsWorld world, ReplicaAccess replica) {
    /** A worker's output, which {@link History} knows by this value. */
    void write(Payload.Output output, long value, TransactionCheck check, Reply<Errors> reply) {
        TransactionalProducer producer = output.producer();
        MemoryRecords batch = MemoryRecords.withTransactionalRecords(
                Compression.NONE, producer.id(), producer.epoch(), output.sequence(), ReplicaAccess.recordOf(value));
        replica.append(batch, AppendOrigin.CLIENT, check, reply);
    }

    /** What a coordinator decided, within a producer's transaction or in none. */
    void decide(Payload.Decision decision, Reply<Errors> reply) {
        SimpleRecord record = ReplicaAccess.recordOf(world.history.keep(decision));
        MemoryRecords batch = decision.records()
                .get(0)
                .writtenIn()
                .map(producer -> inTransaction(producer, record))
                .orElseGet(() -> MemoryRecords.withRecords(Compression.NONE, record));
        replica.append(batch, AppendOrigin.COORDINATOR, null, reply);
    }

    private static MemoryRecords inTransaction(TransactionalProducer producer, SimpleRecord record) {
        return MemoryRecords.withTransactionalRecords(Compression.NONE, producer.id(), producer.epoch(), 0, record);
    }

    /** The marker that ends a transaction. */
    void end(TransactionEnd end, Reply<Errors> reply) {
        TransactionEnd sent = world.keeps(Rule.FENCE_MARKERS) ? end : unfenced(end);
        MemoryRecords marker = MarkerBatch.of(sent, world.history.keep(new Payload.Marker(sent)));
        replica.append(
                marker, sent.nextEpoch() ? AppendOrigin.NEXT_EPOCH_MARKER : AppendOrigin.COORDINATOR, null, reply);
    }

    /** The marker with epochs that the log does not refuse. */
    private TransactionEnd unfenced(TransactionEnd end) {
        long id = end.producer().id();
        short epoch = replica.producers().stream()
                .filter(known -> known.producerId() == id)
                .map(ProducerStateSummary::producerEpoch)
                .reduce(end.producer().epoch(), (one, other) -> one > other ? one : other);
        return new TransactionEnd(new TransactionalProducer(id, epoch), 0, end.committed(), false);
    }
}

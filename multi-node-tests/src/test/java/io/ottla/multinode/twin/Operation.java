package io.ottla.multinode.twin;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.IsolationLevel;

/**
 * A step that both brokers take. Topics and groups are numbers, and offsets are positions in the log as it is at that step. Any
 * part of a sequence is therefore a sequence too, which shrinking needs. An operation may be refused, if both refuse it alike.
 */
sealed interface Operation {
    /** Takes the step. Throws a {@link Difference} where the brokers differ. */
    void apply(Run run);

    /** A partition, counted round those that the topic has; a negative number is one that it does not have. */
    record Place(int topic, int partition) {}

    /** An offset: so many thousandths of the way from a log's start to its end, and then so many offsets on. */
    record Position(int thousandths, int shift) {
        long between(long start, long end) {
            return start + (end - start) * thousandths / 1000 + shift;
        }
    }

    /** What a producer does wrong. */
    enum Mistake {
        RESEND,
        SKIP_SEQUENCE,
        OLD_EPOCH
    }

    /** The leader epoch that a consumer believes in. */
    enum Belief {
        NONE,
        PRESENT,
        FIRST,
        FUTURE
    }

    record CreateTopic(int topic, int partitions, Map<String, String> settings) implements Operation {
        @Override
        public void apply(Run run) {
            run.topics.create(this);
        }
    }

    record DeleteTopic(int topic, boolean byId) implements Operation {
        @Override
        public void apply(Run run) {
            run.deleteTopic(this);
        }
    }

    record AddPartitions(int topic, int more) implements Operation {
        @Override
        public void apply(Run run) {
            run.topics.addPartitions(this);
        }
    }

    record ChangeSetting(int topic, OpType how, String name, String value) implements Operation {
        @Override
        public void apply(Run run) {
            run.topics.change(run.topics.get(topic), how, name, value);
        }
    }

    /** Sends so many batches of one recipe. */
    record Produce(Place place, Writer writer, Batch batch, int times, int version, int acks) implements Operation {
        @Override
        public void apply(Run run) {
            run.writes.produce(this);
        }
    }

    /** Sends a batch that exceeds {@code max.message.bytes} by so many bytes. */
    record ProduceAtLimit(Place place, int excess) implements Operation {
        @Override
        public void apply(Run run) {
            run.writes.produceAtLimit(this);
        }
    }

    /** Sends a wrong batch; {@code back} chooses among the producer's last five. */
    record ProduceWrongly(Place place, Writer writer, Mistake mistake, int back) implements Operation {
        @Override
        public void apply(Run run) {
            run.writes.produceWrongly(this);
        }
    }

    /** Gives a producer its next epoch, which aborts its transaction. */
    record RestartProducer(Writer writer) implements Operation {
        @Override
        public void apply(Run run) {
            run.producers.restart(writer);
        }
    }

    record EndTransaction(Writer writer, boolean commit) implements Operation {
        @Override
        public void apply(Run run) {
            run.producers.end(writer, commit);
        }
    }

    /** Fetches from every partition of a topic. */
    record Fetch(
            int topic,
            Position from,
            int maxBytes,
            int partitionBytes,
            IsolationLevel isolation,
            Belief epoch,
            int version)
            implements Operation {
        @Override
        public void apply(Run run) {
            run.reads.fetch(this);
        }
    }

    /** Asks ListOffsets for one of its negative timestamps. */
    record FindOffset(Place place, long timestamp, IsolationLevel isolation, int version) implements Operation {
        @Override
        public void apply(Run run) {
            run.lookups.find(run.topics.get(place.topic()), run.topics.partition(place), timestamp, isolation, version);
        }
    }

    /** Asks ListOffsets for the time of the record at a position, moved by so many milliseconds. */
    record FindTime(Place place, Position of, long shiftMs, IsolationLevel isolation, int version)
            implements Operation {
        @Override
        public void apply(Run run) {
            run.lookups.findTime(this);
        }
    }

    record DeleteRecords(Place place, Position before) implements Operation {
        @Override
        public void apply(Run run) {
            run.cleanups.deleteRecords(this);
        }
    }

    /** Lets retention delete what is so many hours old; with 0, everything. */
    record ExpireByTime(int topic, int hours) implements Operation {
        @Override
        public void apply(Run run) {
            run.cleanups.expire(this);
        }
    }

    record ExpireBySize(int topic, int bytes) implements Operation {
        @Override
        public void apply(Run run) {
            run.cleanups.expire(this);
        }
    }

    /** Lets the cleaner make exactly one pass over everything that the topic holds. */
    record Compact(int topic) implements Operation {
        @Override
        public void apply(Run run) {
            run.cleanups.compact(run.topics.get(topic));
        }
    }

    /** Ottla moves the topic to tiered storage from now on. It is not compacted any more. */
    record Tier(int topic) implements Operation {
        @Override
        public void apply(Run run) {
            run.tiering.switchOn(run.topics.get(topic));
        }
    }

    /** Commits an offset, as the group's member or as an administrator. */
    record CommitOffset(int group, Place place, long offset, int metadataChars, boolean asMember, int version)
            implements Operation {
        @Override
        public void apply(Run run) {
            run.offsets.commit(this);
        }
    }

    record CommitInTransaction(int group, Place place, long offset, Writer writer) implements Operation {
        @Override
        public void apply(Run run) {
            run.offsets.commit(this);
        }
    }

    record FetchOffset(int group, Place place, boolean stable, int version) implements Operation {
        @Override
        public void apply(Run run) {
            run.offsets.fetch(this);
        }
    }

    record DeleteOffset(int group, Place place) implements Operation {
        @Override
        public void apply(Run run) {
            run.offsets.delete(this);
        }
    }

    /** The group's only member joins, or subscribes anew, in the classic protocol or that of KIP-848. */
    record Join(int group, int topic, boolean classic) implements Operation {
        @Override
        public void apply(Run run) {
            run.groups.join(group, run.topics.get(topic).name, classic);
        }
    }

    record Leave(int group) implements Operation {
        @Override
        public void apply(Run run) {
            run.groups.leave(group);
        }
    }

    record DeleteGroup(int group) implements Operation {
        @Override
        public void apply(Run run) {
            run.groups.delete(group);
        }
    }

    /** A member of the share group acquires exactly so many records, or with 0 whole batches. */
    record Take(int member, int exactly) implements Operation {
        @Override
        public void apply(Run run) {
            run.queues.take(this);
        }
    }

    /** Acknowledges records that a member holds, after skipping so many of them. */
    record Settle(int holder, int speaker, int skipped, List<Integer> types) implements Operation {
        @Override
        public void apply(Run run) {
            run.queues.settle(this);
        }
    }

    record VisitQueue(int number) implements Operation {
        @Override
        public void apply(Run run) {
            run.queues.visit(this);
        }
    }

    /** Compares all that the run has stored. */
    record ReadBack() implements Operation {
        @Override
        public void apply(Run run) {
            run.readBack();
        }
    }

    /** Both brokers end, by {@code kill -9} or cleanly, and start again. The {@link Round} does that, once for all of its runs. */
    record Restart(boolean kill) implements Operation {
        @Override
        public void apply(Run run) {
            run.restarted();
        }
    }
}

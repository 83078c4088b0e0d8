package io.ottla.streams.operator;

import java.util.Arrays;
import java.util.function.Consumer;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.processor.api.Record;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last step of a foreign-key join. It joins an answer with the left row, unless that has changed since it subscribed.
 *
 * <p>In an inner join a stale "no partner" may be the only news that would delete a result. Unless a current answer
 * follows, the row asks again before the next commit. Kafka's library keeps the old result.
 */
final class AnswerResolver implements Consumer<Record<Object, Object>> {
    private static final Logger LOG = LoggerFactory.getLogger(AnswerResolver.class);

    private final Unsettled unsettled;
    private final OperatorContext context;
    private final ForeignKeyJoin join;
    private final TableReader rows;
    private final ValueJoiner<Object, Object, Object> joiner;

    private final Codec values;
    private final Codec others;

    AnswerResolver(
            OperatorContext context,
            ForeignKeyJoin join,
            TableReader rows,
            ValueJoiner<Object, Object, Object> joiner) {
        this.context = context;
        this.join = join;
        this.rows = rows;
        this.joiner = joiner;

        values = join.leftValuesIn(context);
        others = join.rightValuesIn(context);
        unsettled = new Unsettled(context, join.leftKeysIn(context));
    }

    @Override
    public void accept(Record<Object, Object> record) {
        Subscription.Reply reply = Subscription.Reply.decode((byte[]) record.value());
        Object value = TableReader.value(rows.get(record.key()));
        if (!Arrays.equals(reply.hash(), Murmur3.hash(values.write(record.headers(), value)))) {
            dropStale(record, reply);
            return;
        }
        unsettled.remove(record);
        Object other = others.read(record.headers(), reply.rightValue());
        context.emit(record, other == null && (!join.left() || value == null) ? null : joiner.apply(value, other));
    }

    private void dropStale(Record<Object, Object> record, Subscription.Reply reply) {
        // This is the usual course of a row that changes often, so it is no warning.
        LOG.debug(
                "Task {} dropped an answer of a foreign-key join because its row has changed",
                context.api().taskId());
        context.task().dropped();
        if (!join.left() && reply.rightValue() == null) {
            unsettled.add(record, this::askAgain);
        }
    }

    /** The caches are clean, so the row has subscribed with the value that it has now. */
    private void askAgain(Record<Object, Object> stale) {
        LOG.trace(
                "Task {} asks again for a row of a foreign-key join",
                context.api().taskId());
        var row = rows.get(stale.key());
        Record<Object, Object> cause = stale.withTimestamp(TableReader.later(row, stale.timestamp()));
        if (!join.subscriberIn(context).askAgain(cause, TableReader.value(row))) {
            context.emit(cause, null);
        }
    }
}

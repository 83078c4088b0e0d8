package io.ottla.streams.dsl;

import io.ottla.streams.dsl.options.MaterializedView;
import io.ottla.streams.dsl.options.TableJoinedView;
import io.ottla.streams.operator.ForeignKeyJoin;
import io.ottla.streams.store.DslDefaults;
import io.ottla.streams.store.TypedStoreBuilder;
import io.ottla.streams.topology.SinkSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.DslStoreFormat;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.state.DslKeyValueParams;
import org.apache.kafka.streams.state.Stores;
import org.jspecify.annotations.Nullable;

/**
 * Adds the steps, topics and store of a foreign-key join. Each left row subscribes to its foreign key through one topic;
 * the right side keeps the subscriptions and answers through another. Names must be generated in this order.
 */
final class ForeignJoin {
    private static final String FK = "KTABLE-FK-JOIN-SUBSCRIPTION-";
    private static final Serde<byte[]> BYTES = Serdes.ByteArray();

    private final Dsl dsl;
    private final DslTable<?, ?> first;
    private final DslTable<?, ?> second;
    private final TableJoinedView<?, ?> options;

    /** The names from the subscription to the topic of the answers. */
    private record Names(
            String requests,
            String subscribe,
            String sink,
            String source,
            String store,
            String receive,
            String answer,
            String publish,
            String responses) {}

    ForeignJoin(DslTable<?, ?> first, DslTable<?, ?> second, TableJoinedView<?, ?> options) {
        this.dsl = first.dsl;
        this.first = first;
        this.second = Dsl.given(second, "other");
        this.options = options;
    }

    <K, R> KTable<K, R> of(Object extractor, Object joiner, Materialized<?, ?, ?> store, boolean left) {
        Dsl.given(extractor, "foreignKeyExtractor");
        Dsl.given(joiner, "joiner");
        Materialized<?, ?, ?> materialized = MaterializedView.given(store);
        first.sendOldValues(true);
        second.sendOldValues(true);
        Names names = names();
        ForeignKeyJoin join = new ForeignKeyJoin(
                names.requests(),
                names.responses(),
                names.store(),
                left,
                first.keys,
                first.store.values,
                second.keys,
                second.store.values);
        addSubscriptionStore(names.store());
        Step answers = respond(names, join, subscribe(names, join, extractor));
        Step resolved = dsl.operator(
                        name("-subscription-response-resolver", FK + "RESPONSE-RESOLVER-PROCESSOR"),
                        join.resolve(first.lookup(), Dsl.erased(joiner)),
                        answers)
                .using(first.lookup().stores());
        DslTable<K, R> table = DslTable.source(
                dsl,
                name("-result", "KTABLE-FK-JOIN-OUTPUT"),
                new TableStore(dsl, materialized, "KTABLE-FK-JOIN-OUTPUT", first.keys, null),
                resolved);
        table.queryable = true;
        return table;
    }

    private Names names() {
        return new Names(
                name("-subscription-registration", FK + "REGISTRATION") + "-topic",
                name("-subscription-registration-processor", FK + "REGISTRATION"),
                name("-subscription-registration-sink", "KTABLE-SINK"),
                name("-subscription-registration-source", "KTABLE-SOURCE"),
                name("-subscription-store", FK + "STATE-STORE"),
                name("-subscription-receive", FK + "PROCESSOR"),
                name("-subscription-join-foreign", FK + "PROCESSOR"),
                name("-foreign-join-subscription", FK + "PROCESSOR"),
                name("-subscription-response", FK + "RESPONSE") + "-topic");
    }

    private String name(String suffix, String prefix) {
        return dsl.name(options.name(), suffix, prefix);
    }

    private void addSubscriptionStore(String store) {
        dsl.graph.addStore(
                store,
                defaults -> TypedStoreBuilder.loggingHeaders(Stores.timestampedKeyValueStoreBuilder(
                        defaults.keyValueStore(
                                new DslKeyValueParams(store, DslDefaults.format(defaults, DslStoreFormat.TIMESTAMPED))),
                        Serdes.Bytes(),
                        BYTES)));
    }

    /** Returns the step at which subscriptions arrive in the tasks of the right table. */
    private Step subscribe(Names names, ForeignKeyJoin join, Object extractor) {
        Step sent = dsl.operator(names.subscribe(), join.subscribe(Dsl.erased(extractor), first.versioned), first.step);
        Step arrived = dsl.through(
                new SinkSpec(
                        names.sink(),
                        names.requests(),
                        null,
                        Dsl.writer(second.keys),
                        BYTES.serializer(),
                        keyOnly(options.otherPartitioner())),
                names.source(),
                second.keys,
                BYTES.deserializer(),
                sent);
        dsl.copartitioned.add(List.of(arrived, second.step));
        return arrived;
    }

    /** Answers new subscriptions and changes of the right table. Returns the step at which the answers arrive. */
    private Step respond(Names names, ForeignKeyJoin join, Step subscriptions) {
        Step received =
                dsl.operator(names.receive(), join.receive(), subscriptions).owning(names.store());
        Step answered = dsl.operator(names.answer(), join.answer(second.lookup()), received)
                .using(second.lookup().stores());
        Step changes = dsl.operator(names.publish(), join.publish(second.versioned), second.step)
                .owning(names.store());
        Serializer<ForeignKeyJoin.Answer> answers =
                (topic, value) -> value.bytes().get();
        StreamPartitioner<Object, ForeignKeyJoin.Answer> back = (topic, key, value, count) ->
                Optional.ofNullable(value.partition()).map(partition -> Set.of(partition));
        Step arrived = dsl.through(
                new SinkSpec(
                        name("-subscription-response-sink", "KTABLE-SINK"),
                        names.responses(),
                        null,
                        Dsl.writer(first.keys),
                        answers,
                        options.partitioner() == null ? back : keyOnly(options.partitioner())),
                name("-subscription-response-source", "KTABLE-SOURCE"),
                first.keys,
                BYTES.deserializer(),
                answered,
                changes);
        dsl.copartitioned.add(List.of(arrived, first.step));
        return arrived;
    }

    private static <K> @Nullable StreamPartitioner<K, Object> keyOnly(@Nullable StreamPartitioner<K, Void> given) {
        return given == null ? null : new KeyOnly<>(given);
    }

    /** A row lives in one partition, so a partitioner that names several or none is wrong. */
    private record KeyOnly<K>(StreamPartitioner<K, Void> given) implements StreamPartitioner<K, Object> {
        @Override
        public Optional<Set<Integer>> partitions(String topic, K key, Object value, int count) {
            return partitions(topic, key, value, new RecordHeaders(), count);
        }

        @Override
        public Optional<Set<Integer>> partitions(String topic, K key, Object value, Headers headers, int count) {
            Optional<Set<Integer>> chosen = given.partitions(topic, key, null, headers, count);
            if (chosen.isPresent() && chosen.get().size() != 1) {
                throw new IllegalArgumentException(
                        "The partitioner of a foreign-key join must choose one partition, but chose " + chosen.get());
            }
            return chosen;
        }
    }
}

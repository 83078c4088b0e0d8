package io.ottla.streams.oracle;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.To;
import org.apache.kafka.streams.processor.internals.DefaultStreamPartitioner;
import org.apache.kafka.streams.processor.internals.ProcessorRecordContext;
import org.apache.kafka.streams.state.HostInfo;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.internals.KeyValueStoreBuilder;
import org.apache.kafka.streams.state.internals.SessionStoreBuilder;
import org.apache.kafka.streams.state.internals.StreamsMetadataImpl;
import org.apache.kafka.streams.state.internals.WindowStoreBuilder;

/** Uses the internal classes that applications commonly create, and the equality that their mocks rely on. */
public final class InternalsScenario {
    private InternalsScenario() {}

    public static List<Object> run(int seed, String unusedDirectory) {
        Serde<String> text = Serdes.String();
        Duration hour = Duration.ofHours(1);
        var origin = new ProcessorRecordContext(1, 2, 3, "topic", new RecordHeaders());
        var host = new StreamsMetadataImpl(new HostInfo("host", 1), Set.of("a"), Set.of(), Set.of("b"), Set.of());
        var keys = new KeyValueStoreBuilder<>(Stores.inMemoryKeyValueStore("k"), text, text, Time.SYSTEM);
        var windows =
                new WindowStoreBuilder<>(Stores.inMemoryWindowStore("w", hour, hour, false), text, text, Time.SYSTEM);
        var sessions = new SessionStoreBuilder<>(Stores.inMemorySessionStore("s", hour), text, text, Time.SYSTEM);
        var partitioner = new DefaultStreamPartitioner<String, String>(text.serializer());
        return List.of(
                origin.timestamp() + " " + origin.offset() + " " + origin.partition(),
                host.stateStoreNames() + " " + host.standbyStateStoreNames(),
                keys.build().name() + windows.build().name() + sessions.build().name(),
                partitioner.partitions("topic", "key" + seed, "value", new RecordHeaders(), 100),
                Consumed.with(text, text).equals(Consumed.with(text, text).withName("name")),
                Produced.with(text, text).equals(Produced.with(text, text).withName("name")),
                To.child("child").equals(To.child("child").withTimestamp(seed - 1L)));
    }
}

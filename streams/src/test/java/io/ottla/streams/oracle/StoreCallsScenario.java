package io.ottla.streams.oracle;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionBytesStoreSupplier;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.StoreSupplier;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowStore;

/** Lists the calls that a store of the application gets: as a wrapper of a built-in store, or as the bytes below one. */
public final class StoreCallsScenario {
    static final int SEEDS = 10;

    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration WINDOW = Duration.ofMillis(10);

    /** They change nothing, so how often they are asked does not matter. */
    private static final Set<String> QUESTIONS = Set.of(
            "name",
            "persistent",
            "isOpen",
            "managesOffsets",
            "committedOffset",
            "getPosition",
            "approximateNumUncommittedBytes",
            "equals",
            "hashCode",
            "toString");

    private final List<String> calls = new ArrayList<>();
    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> in = builder.stream("in");

    private final boolean cached;

    private StoreCallsScenario(boolean cached) {
        this.cached = cached;
    }

    public static String run(int seed, String directory) {
        StoreCallsScenario scenario = new StoreCallsScenario(seed % 2 == 1);
        scenario.build(seed / 2);
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "application.id",
                "app",
                "state.dir",
                directory,
                "statestore.cache.max.bytes",
                scenario.cached ? 100_000 : 0,
                "default.key.serde",
                Serdes.StringSerde.class,
                "default.value.serde",
                Serdes.StringSerde.class));
        try (var driver = new TopologyTestDriver(scenario.builder.build(), settings, Instant.EPOCH)) {
            var input = driver.createInputTopic("in", TEXT.serializer(), TEXT.serializer());
            long time = 0;
            for (String key : List.of("a", "a", "b")) {
                scenario.calls.add("> " + key);
                input.pipeInput(key, "v" + time, time);
                time += 4;
            }
        }
        return String.join("\n", scenario.calls);
    }

    private void build(int shape) {
        switch (shape) {
            case 0 ->
                use(wrapping(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("s"), TEXT, TEXT)
                        .withCachingEnabled()));
            case 1 -> use(Stores.keyValueStoreBuilder(keys(), TEXT, TEXT).withCachingEnabled());
            case 2 ->
                in.groupByKey()
                        .reduce(String::concat, Materialized.as(keys()))
                        .toStream()
                        .to("out");
            case 3 ->
                in.groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(WINDOW))
                        .reduce(
                                String::concat,
                                Materialized.as(own(
                                        WindowBytesStoreSupplier.class,
                                        WindowStore.class,
                                        Stores.inMemoryWindowStore("s", HOUR, WINDOW, false))))
                        .toStream((window, value) -> window.key())
                        .to("out");
            default ->
                in.groupByKey()
                        .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(WINDOW))
                        .reduce(
                                String::concat,
                                Materialized.as(own(
                                        SessionBytesStoreSupplier.class,
                                        SessionStore.class,
                                        Stores.inMemorySessionStore("s", HOUR))))
                        .toStream((window, value) -> window.key())
                        .to("out");
        }
    }

    private void use(StoreBuilder<?> store) {
        builder.addStateStore(store);
        in.process(EveryOperation::new, "s");
    }

    private KeyValueBytesStoreSupplier keys() {
        return own(KeyValueBytesStoreSupplier.class, KeyValueStore.class, Stores.inMemoryKeyValueStore("s"));
    }

    private <T extends StoreSupplier<?>> T own(Class<T> type, Class<?> kind, T builtIn) {
        return proxy(
                type,
                (self, method, arguments) -> method.getName().equals("get")
                        ? recording(kind, builtIn.get())
                        : call(builtIn, method, arguments));
    }

    private StoreBuilder<?> wrapping(StoreBuilder<?> builtIn) {
        return proxy(StoreBuilder.class, (self, method, arguments) -> switch (method.getName()) {
            case "build" -> recording(KeyValueStore.class, builtIn.build());
            case "equals" -> self == arguments[0];
            default -> call(builtIn, method, arguments);
        });
    }

    private Object recording(Class<?> kind, StateStore store) {
        return proxy(kind, (self, method, arguments) -> {
            if (!QUESTIONS.contains(method.getName())) {
                calls.add(method.getName() + describe(arguments == null ? new Object[0] : arguments));
            }
            return method.getName().equals("equals") ? self == arguments[0] : call(store, method, arguments);
        });
    }

    private static String describe(Object[] arguments) {
        return Arrays.stream(arguments)
                .filter(argument -> !(argument instanceof StateStore || argument instanceof StateStoreContext))
                .map(argument ->
                        argument instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(argument))
                .map(text -> text.replaceAll("\\[B@\\w+", "bytes"))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static final class EveryOperation extends ContextualProcessor<String, String, Void, Void> {
        @Override
        public void process(Record<String, String> record) {
            KeyValueStore<String, String> store = context().getStateStore("s");
            store.get(record.key());
            store.put(record.key(), record.value());
            store.putIfAbsent("once", record.value());
            store.putAll(List.of(KeyValue.pair("x", "1"), KeyValue.pair("y", "2")));
            store.delete("x");
            store.range("a", "z").close();
            store.all().close();
            store.get("absent");
            store.get("y");
        }
    }
}

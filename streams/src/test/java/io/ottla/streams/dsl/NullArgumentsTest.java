package io.ottla.streams.dsl;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Branched;
import org.apache.kafka.streams.kstream.BranchedKStream;
import org.apache.kafka.streams.kstream.CogroupedKStream;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KGroupedTable;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Printed;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.SessionWindowedCogroupedKStream;
import org.apache.kafka.streams.kstream.SessionWindowedKStream;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.kstream.TimeWindowedCogroupedKStream;
import org.apache.kafka.streams.kstream.TimeWindowedKStream;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls every method of the DSL with each argument null in turn. */
class NullArgumentsTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final TimeWindows TIME = TimeWindows.ofSizeWithNoGrace(SECOND);
    private static final SessionWindows SESSION = SessionWindows.ofInactivityGapWithNoGrace(SECOND);

    static Stream<Class<?>> types() {
        return Stream.of(
                StreamsBuilder.class,
                KStream.class,
                KTable.class,
                BranchedKStream.class,
                KGroupedStream.class,
                KGroupedTable.class,
                CogroupedKStream.class,
                TimeWindowedKStream.class,
                SessionWindowedKStream.class,
                TimeWindowedCogroupedKStream.class,
                SessionWindowedCogroupedKStream.class);
    }

    @ParameterizedTest
    @MethodSource("types")
    void eachNullIsRefusedByName(Class<?> type) throws Exception {
        List<String> wrong = new ArrayList<>();
        for (Method method : type.getMethods()) {
            boolean takesNull = method.getDeclaringClass() == Object.class
                    || Set.of("build", "suppress").contains(method.getName());
            for (int i = 0; i < method.getParameterCount() && !takesNull; i++) {
                List<Object> samples = samples();
                Object[] arguments = Stream.of(method.getParameterTypes())
                        .map(wanted -> pick(samples, wanted))
                        .toArray();
                arguments[i] = null;
                String outcome = "accepted";
                try {
                    method.invoke(pick(samples, type), arguments);
                } catch (InvocationTargetException e) {
                    outcome = e.getCause().toString();
                }
                if (!outcome.matches("java.lang.NullPointerException: (?!function|options)[\\w ]+ cannot be null")) {
                    wrong.add(method.getName()
                            + Stream.of(method.getParameterTypes())
                                    .map(Class::getSimpleName)
                                    .toList() + i + ": " + outcome);
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    private static List<Object> samples() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<Object, Object> stream = builder.stream("stream");
        KTable<Object, Object> table = builder.table("table");
        var group = stream.groupByKey();
        var cogroup = group.cogroup((key, value, sum) -> sum);
        return List.of(
                builder,
                stream,
                table,
                builder.globalTable("global"),
                stream.split(),
                group,
                table.groupBy(KeyValue::pair),
                cogroup,
                group.windowedBy(TIME),
                group.windowedBy(SESSION),
                cogroup.windowedBy(TIME),
                cogroup.windowedBy(SESSION),
                TIME,
                SESSION,
                SlidingWindows.ofTimeDifferenceWithNoGrace(SECOND),
                JoinWindows.ofTimeDifferenceWithNoGrace(SECOND),
                "topic",
                new String[0],
                List.of("topics"),
                Pattern.compile("pattern"),
                Named.as("name"),
                Materialized.as("store"),
                Consumed.as("name"),
                Produced.as("name"),
                Grouped.as("name"),
                Joined.as("name"),
                StreamJoined.as("name"),
                TableJoined.as("name"),
                Branched.as("name"),
                Printed.toSysOut(),
                Repartitioned.as("name"));
    }

    /** A function without a sample is a proxy, whose get() makes a new instance. */
    private static Object pick(List<Object> samples, Class<?> type) {
        return samples.stream()
                .filter(type::isInstance)
                .findFirst()
                .orElseGet(() -> Proxy.newProxyInstance(
                        NullArgumentsTest.class.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> switch (method.getName()) {
                            case "get" ->
                                pick(
                                        List.of(),
                                        method.getReturnType() == Object.class
                                                ? Runnable.class
                                                : method.getReturnType());
                            case "equals" -> false;
                            default -> null;
                        }));
    }
}

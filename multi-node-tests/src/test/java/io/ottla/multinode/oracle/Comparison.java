package io.ottla.multinode.oracle;

import io.ottla.multinode.oracle.Output.Kind;
import io.ottla.multinode.oracle.Topic.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares the topics of two runs in everything that timing cannot change. */
record Comparison(List<Output> outputs, Map<String, Topic> expected, Map<String, Topic> actual) {
    private static final int SHOWN_OF_A_TOPIC = 3;
    private static final int LONGEST_SHOWN = 400;
    /** Keys end in a sequence number, which starts anew with each task. */
    private static final Pattern NUMBERED = Pattern.compile("(JOIN|OUTER)(THIS|OTHER)|(this|other)-join|-Buffer-");

    private static final int NUMBER_BYTES = Integer.BYTES;
    /** Values hold offsets, an order of arrival, or the last instruction of a foreign-key join. */
    private static final Pattern UNCERTAIN_VALUES =
            Pattern.compile("OUTERSHARED|shared-join|-Buffer-|SUPPRESS|SUBSCRIPTION");
    /** A group whose rows came and went has this count, unless a cache hid them. */
    private static final String COUNT_OF_ZERO = "\0".repeat(Long.BYTES);

    private static final String STACK_TRACE = "__streams.errors.stacktrace=";
    private static final String KAFKAS_READER = "processor.internals.RecordDeserializer";
    private static final String NO_KEY = "no key";

    /** One line for each of the first differences. */
    List<String> differences() {
        return compare(this::differences);
    }

    /** The same for a run that replayed records: results may be repeated and sums larger, but nothing may be missing. */
    List<String> losses() {
        return compare((name, output) -> output == null ? List.of() : losses(name, output));
    }

    private List<String> compare(BiFunction<String, Output, List<String>> ofRecords) {
        List<String> found = new ArrayList<>(differing("topics", layout(expected), layout(actual)));
        if (found.isEmpty()) {
            outputs.forEach(output -> found.addAll(ofRecords.apply(output.topic(), output)));
            expected.keySet().stream()
                    .filter(name ->
                            outputs.stream().noneMatch(output -> output.topic().equals(name)))
                    .forEach(name ->
                            found.addAll(Topic.repartitions(name) ? misplaced(name) : ofRecords.apply(name, null)));
        }
        return found;
    }

    private static Map<String, String> layout(Map<String, Topic> topics) {
        Map<String, String> layout = new TreeMap<>();
        topics.forEach((name, topic) -> layout.put(name, topic.partitions() + " partitions, " + topic.settings()));
        return layout;
    }

    /** The output is null for a changelog. */
    private List<String> differences(String name, Output output) {
        Function<List<Row>, Map<String, ?>> view = rows -> output == null ? state(name, rows) : result(output, rows);
        return differing(
                name,
                view.apply(expected.get(name).rows()),
                view.apply(actual.get(name).rows()));
    }

    private static Map<String, ?> result(Output output, List<Row> rows) {
        Function<Row, String> describe = row -> row.value()
                + (output.flow().has(Certain.TIMESTAMPS) ? " at " + row.timestamp() : "")
                + (output.flow().has(Certain.HEADERS) ? " " + headers(row) : "");
        if (output.kind() == Kind.TABLE || output.kind() == Kind.COUNTS) {
            return last(rows, describe);
        }
        Map<String, List<String>> all =
                all(output.kind() == Kind.DEAD_LETTERS ? withoutRepeatsOfKafka(rows) : rows, describe);
        boolean ordered = output.kind() == Kind.STREAM && output.flow().has(Certain.ORDER);
        all.forEach((place, records) -> {
            if (!ordered || place.equals(NO_KEY)) {
                records.sort(null);
            }
        });
        return all;
    }

    /** {@link KafkaFaults#DEAD_LETTER_BEFORE_ITS_OFFSET}. Each letter of Kafka's reader excuses one equal letter behind it. */
    private static List<Row> withoutRepeatsOfKafka(List<Row> rows) {
        List<Row> inOrder = new ArrayList<>(rows);
        // Letters without a key go to any partition, so their order is unknown. Kafka's count as the first.
        inOrder.sort(Comparator.comparing(row -> row.key() != null || !isOfKafkasReader(row)));
        Set<List<Object>> excused = new HashSet<>();
        List<Row> kept = new ArrayList<>();
        for (Row row : inOrder) {
            List<Object> letter = Arrays.asList(place(row), row.value(), row.timestamp(), headers(row));
            if (!excused.remove(letter)) {
                kept.add(row);
            }
            if (isOfKafkasReader(row)) {
                excused.add(letter);
            }
        }
        return kept;
    }

    private static boolean isOfKafkasReader(Row letter) {
        return letter.headers().stream()
                .anyMatch(header -> header.startsWith(STACK_TRACE) && header.contains(KAFKAS_READER));
    }

    private static Map<String, ?> state(String name, List<Row> rows) {
        boolean numbered = NUMBERED.matcher(name).find();
        // A join logs the headers of a record. Those of a sum can stem from any of its terms.
        Function<Row, String> describe = row -> UNCERTAIN_VALUES.matcher(name).find()
                ? "present"
                : row.value() + " " + (numbered && Tally.names(row.value()).size() > 1 ? "" : row.headers());
        if (!numbered) {
            Map<String, String> last = last(rows, describe);
            last.values().removeIf(value -> value.startsWith(COUNT_OF_ZERO + " "));
            return last;
        }
        Map<String, List<String>> all = new TreeMap<>();
        last(rows, describe)
                .forEach((place, value) -> all.computeIfAbsent(
                                place.substring(0, place.length() - NUMBER_BYTES), key -> new ArrayList<>())
                        .add(value));
        all.values().forEach(values -> values.sort(null));
        return all;
    }

    /** Which records pass a repartition topic depends on caches, but not the partition of a key. */
    private List<String> misplaced(String name) {
        Map<String, Integer> wanted = partitions(expected.get(name));
        Map<String, Integer> found = partitions(actual.get(name));
        wanted.keySet().retainAll(found.keySet());
        found.keySet().retainAll(wanted.keySet());
        return differing(name + ", partition of key", wanted, found);
    }

    private static Map<String, Integer> partitions(Topic topic) {
        return topic.rows().stream()
                .filter(row -> row.key() != null)
                .collect(Collectors.toMap(Row::key, Row::partition, Math::max));
    }

    private List<String> losses(String name, Output output) {
        if (!output.flow().has(Certain.NO_LOSS)) {
            return List.of();
        }
        Map<String, List<String>> found = all(actual.get(name).rows(), Row::value);
        Map<String, List<String>> wanted = all(expected.get(name).rows(), Row::value);
        boolean table = output.kind() == Kind.TABLE || output.kind() == Kind.COUNTS;
        List<String> lost = new ArrayList<>();
        wanted.forEach((place, values) -> (table ? values.subList(values.size() - 1, values.size()) : values)
                .stream()
                        .filter(value -> value != null
                                && found.getOrDefault(place, List.of()).stream()
                                        .noneMatch(other -> includes(output.kind(), other, value)))
                        .forEach(value -> lost.add(line(name + " lost", place, value, found.get(place)))));
        return lost.stream().limit(SHOWN_OF_A_TOPIC).toList();
    }

    private static boolean includes(Kind kind, String whole, String part) {
        if (whole == null) {
            return false;
        }
        return kind == Kind.COUNTS
                ? Long.parseLong(whole) >= Long.parseLong(part)
                : Tally.names(whole).containsAll(Tally.names(part));
    }

    private static List<String> headers(Row row) {
        return row.headers().stream()
                .map(header -> header.startsWith(STACK_TRACE) ? STACK_TRACE : header)
                .toList();
    }

    /** The producer chooses any partition for a record without a key. */
    private static String place(Row row) {
        return row.key() == null ? NO_KEY : "partition " + row.partition() + " key " + row.key();
    }

    private static Map<String, String> last(List<Row> rows, Function<Row, String> describe) {
        Map<String, String> last = new TreeMap<>();
        rows.forEach(row -> last.compute(place(row), (place, old) -> row.value() == null ? null : describe.apply(row)));
        return last;
    }

    private static Map<String, List<String>> all(List<Row> rows, Function<Row, String> describe) {
        return rows.stream()
                .collect(Collectors.groupingBy(
                        Comparison::place,
                        TreeMap::new,
                        Collectors.mapping(describe, Collectors.toCollection(ArrayList::new))));
    }

    private static List<String> differing(String what, Map<String, ?> wanted, Map<String, ?> found) {
        TreeSet<String> places = new TreeSet<>(wanted.keySet());
        places.addAll(found.keySet());
        places.removeIf(place -> Objects.equals(wanted.get(place), found.get(place)));
        return places.stream()
                .limit(SHOWN_OF_A_TOPIC)
                .map(place ->
                        line(what + " (" + places.size() + " differ)", place, wanted.get(place), found.get(place)))
                .toList();
    }

    /** Of two lists it shows what follows their common beginning. */
    private static String line(String what, String place, Object wanted, Object found) {
        if (wanted instanceof List<?> one && found instanceof List<?> other) {
            int same = 0;
            while (same < Math.min(one.size(), other.size()) && one.get(same).equals(other.get(same))) {
                same++;
            }
            return line(
                    what,
                    place + " after " + same + " equal records",
                    one.subList(same, one.size()).toString(),
                    other.subList(same, other.size()).toString());
        }
        return "  %s: %s%n    reference: %s%n    disturbed: %s"
                .formatted(what, printable(place), printable(wanted), printable(found));
    }

    private static String printable(Object value) {
        String text = String.valueOf(value)
                .chars()
                .mapToObj(c -> c < ' ' || c > '~' ? "\\%02x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining());
        return text.length() > LONGEST_SHOWN ? text.substring(0, LONGEST_SHOWN) + "..." : text;
    }
}

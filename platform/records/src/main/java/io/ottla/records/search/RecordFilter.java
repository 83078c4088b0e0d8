package io.ottla.records.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.limits.records.OversizedRecord;
import io.ottla.records.Payload;
import io.ottla.records.RecordDecoder;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.ShownRecord;
import io.ottla.records.codec.JsonData;
import io.ottla.schemas.UnfitData;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Finds what is shown of a record, and what is meant. All of its parts must hold. For one thread. */
public final class RecordFilter implements Predicate<ConsumerRecord<byte[], byte[]>> {
    private static final String PUNCTUATION = ":,{}[]";

    private final RecordDecoder decoder;
    private final Optional<String> key;
    private final Optional<Wanted> text;

    /** For each text, its alternatives with their conditions. */
    private final List<List<List<Condition>>> conditions;

    /** The conditions whose field a record had. */
    private final Set<Condition> seen = new HashSet<>();

    private final Map<Condition, String> absences = new LinkedHashMap<>();
    private boolean onlyUndecodable;
    private Optional<String> lackingSubject = Optional.empty();
    private long undecoded;
    private @Nullable String firstUndecoded;
    private long incomparable;
    private boolean metIncomparable;
    private boolean metOpaque;

    /**
     * A text in the forms that it may have.
     *
     * @param inJson as a JSON string has it, and without the white space around JSON's punctuation; empty if that changes nothing
     */
    private record Wanted(String plain, List<String> inJson) {
        static Wanted of(String typed) {
            String plain = folded(typed);
            String quoted = JsonData.text(TextNode.valueOf(plain));
            String escaped = quoted.substring(1, quoted.length() - 1);
            boolean differs = !escaped.equals(plain)
                    || plain.chars().anyMatch(one -> PUNCTUATION.indexOf(one) >= 0 || one == '/');
            return new Wanted(
                    plain,
                    differs
                            ? List.of(squeezed(plain), squeezed(escaped), squeezed(escaped.replace("/", "\\/")))
                            : List.of());
        }

        boolean isIn(@Nullable Payload payload, byte @Nullable [] bytes) {
            if (payload == null || bytes == null) {
                return false;
            }
            String shown = folded(payload.text());
            if (shown.contains(plain)) {
                return true;
            }
            return switch (payload.format()) {
                case "text" -> false;
                case "hex", "int", "long", "double", "uuid" ->
                    folded(new String(bytes, UTF_8)).contains(plain);
                default -> !inJson.isEmpty() && inJson.stream().anyMatch(squeezed(shown)::contains);
            };
        }
    }

    /**
     * A filter.
     *
     * @param key the whole key, in any of its readings
     * @param text a part of the key, the value or a header, in any case
     * @param where conditions on fields
     * @throws UnfitData if a condition cannot be read
     */
    public RecordFilter(RecordDecoder decoder, Optional<String> key, Optional<String> text, List<String> where) {
        this.decoder = decoder;
        this.key = key;
        this.text = text.map(Wanted::of);
        conditions = where.stream()
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .map(ConditionParser::parse)
                .toList();
    }

    /** From now on lets only those records pass whose key or value their schema does not decode. */
    public void keepOnlyUndecodable() {
        decoder.checkSchemas();
        onlyUndecodable = true;
    }

    /** Whether it lets all records pass. */
    public boolean isEmpty() {
        return key.isEmpty() && text.isEmpty() && conditions.isEmpty() && !onlyUndecodable;
    }

    /** How many rejected records could not be decoded, so that they may match after all. */
    public long undecoded() {
        return undecoded;
    }

    /** The partition and the offset of the first of those, as words. */
    public Optional<String> firstUndecoded() {
        return Optional.ofNullable(firstUndecoded);
    }

    private void countUndecoded(boolean counts, ConsumerRecord<?, ?> record) {
        if (counts && undecoded++ == 0) {
            firstUndecoded = "partition " + record.partition() + ", offset " + record.offset();
        }
    }

    /** How many rejected records have a field that a condition cannot compare with its value, such as a time in epoch seconds. */
    public long incomparable() {
        return incomparable;
    }

    /** Names a field of a condition that no record had, because it may be mistyped. Or names the subject that a check lacks. */
    public Optional<String> absentField() {
        return absences.values().stream()
                .findFirst()
                .or(
                        () -> lackingSubject.map(
                                subject -> "No subject " + subject
                                        + " was found, so values that name no schema count as sound. To list them too, decode values by schema."));
    }

    /** Throws {@link SchemaCatalog.Unavailable} if the registry does not answer, because matches would be missed. */
    @Override
    public boolean test(ConsumerRecord<byte[], byte[]> record) {
        if (record instanceof OversizedRecord) {
            // It may match, so it is listed.
            return true;
        }
        if (onlyUndecodable) {
            lackingSubject = decoder.lackingSubject(record);
        }
        boolean matches = (!onlyUndecodable || decoder.isUndecodable(record))
                && key.map(wanted -> hasKey(wanted, record)).orElse(true)
                && ((text.isEmpty() && conditions.isEmpty()) || hasContent(record));
        decoder.outage().ifPresent(outage -> {
            throw outage;
        });
        return matches;
    }

    private boolean hasKey(String wanted, ConsumerRecord<byte[], byte[]> record) {
        Payload shown = decoder.showKey(record);
        boolean matches =
                decoder.readings(record, true, shown).stream().anyMatch(one -> hasKey(wanted, one, record.key()));
        countUndecoded(!matches && shown != null && shown.problem() != null, record);
        return matches;
    }

    private boolean hasContent(ConsumerRecord<byte[], byte[]> record) {
        ShownRecord shown = decoder.show(record);
        metIncomparable = false;
        for (Payload keyReading : decoder.readings(record, true, shown.key())) {
            for (Payload valueReading : decoder.readings(record, false, shown.value())) {
                // The reading of a schema comes last, and settles what a guess has left open.
                metOpaque = false;
                ShownRecord read = shown.with(keyReading, valueReading);
                if (text.map(wanted -> contains(wanted, read, record)).orElse(true) && meetsConditions(read)) {
                    return true;
                }
            }
        }
        countUndecoded(shown.hasProblem() || metOpaque, record);
        incomparable += metIncomparable ? 1 : 0;
        return false;
    }

    private static boolean hasKey(String wanted, @Nullable Payload key, byte @Nullable [] bytes) {
        if (key == null || bytes == null) {
            return false;
        }
        if (key.text().equals(wanted)
                || (bytes.length == Long.BYTES
                        && wanted.equals(Long.toString(ByteBuffer.wrap(bytes).getLong())))) {
            return true;
        }
        if (key.text().equals(JsonData.text(TextNode.valueOf(wanted)))) {
            return true;
        }
        return switch (key.format()) {
            case "text" ->
                bytes.length == Integer.BYTES
                        && wanted.equals(Integer.toString(ByteBuffer.wrap(bytes).getInt()));
            case "hex", "uuid" -> key.text().replace(" ", "").equalsIgnoreCase(wanted.replace(" ", ""));
            default -> squeezed(key.text()).equals(squeezed(wanted)) || Arrays.equals(bytes, wanted.getBytes(UTF_8));
        };
    }

    private static boolean contains(Wanted wanted, ShownRecord shown, ConsumerRecord<byte[], byte[]> record) {
        if (wanted.isIn(shown.key(), record.key()) || wanted.isIn(shown.value(), record.value())) {
            return true;
        }
        Iterator<Header> written = record.headers().iterator();
        for (ShownRecord.ShownHeader header : shown.headers()) {
            if (wanted.isIn(header.value(), written.next().value())
                    || folded(header.name()).contains(wanted.plain())) {
                return true;
            }
        }
        return false;
    }

    private boolean meetsConditions(ShownRecord shown) {
        Map<String, Condition.Data> parts = new HashMap<>();
        Predicate<Condition> holds = one -> holds(one, parts.computeIfAbsent(one.part(), name -> part(shown, name)));
        return conditions.stream()
                .allMatch(alternatives ->
                        alternatives.stream().anyMatch(all -> all.stream().allMatch(holds)));
    }

    private boolean holds(Condition condition, Condition.Data data) {
        if (condition.needsDecoding(data)) {
            metOpaque = true;
            return false;
        }
        if (!seen.contains(condition)) {
            condition.absenceIn(data).ifPresentOrElse(absence -> absences.put(condition, absence), () -> {
                seen.add(condition);
                absences.remove(condition);
            });
        }
        boolean holds = condition.holdsFor(data);
        metIncomparable |= !holds && condition.cannotCompare(data);
        return holds;
    }

    private static Condition.Data part(ShownRecord shown, String name) {
        if (name.equals("headers")) {
            ObjectNode headers = JsonData.NODES.objectNode();
            shown.headers()
                    .forEach(header -> headers.withArrayProperty(header.name()).add(json(header.value())));
            return new Condition.Data(headers, Set.of(), false, false);
        }
        Payload part = name.equals("key") ? shown.key() : shown.value();
        if (part == null || part.schema() != null || part.format().equals("json")) {
            return new Condition.Data(json(part), part == null ? Set.of() : part.branches(), false, false);
        }
        return new Condition.Data(
                part.json(), Set.of(), part.guess() != null || part.format().equals("hex"), part.problem() != null);
    }

    private static JsonNode json(@Nullable Payload payload) {
        return payload == null ? NullNode.instance : payload.json();
    }

    private static String folded(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    /** Without white space beside JSON's punctuation, so that indented and compact JSON are the same. */
    private static String squeezed(String text) {
        StringBuilder result = new StringBuilder(text.length());
        boolean afterPunctuation = false;
        for (int at = 0; at < text.length(); at++) {
            char one = text.charAt(at);
            boolean punctuation = PUNCTUATION.indexOf(one) >= 0;
            while (punctuation && !result.isEmpty() && result.charAt(result.length() - 1) <= ' ') {
                result.setLength(result.length() - 1);
            }
            if (one > ' ' || !afterPunctuation) {
                result.append(one);
                afterPunctuation = punctuation;
            }
        }
        return result.toString();
    }
}

package io.ottla.records;

import io.ottla.limits.records.OversizedRecord;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.DecodedSize;
import io.ottla.records.codec.DescribedMessage;
import io.ottla.records.codec.JsonData;
import io.ottla.records.codec.TooLargeData;
import io.ottla.schemas.Framing;
import io.ottla.schemas.UnfitData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Turns records into text. Bytes that cannot be decoded are shown as they are, with the reason. For one thread. */
public final class RecordDecoder {
    private static final List<TopicFormat> TOPIC_FORMATS =
            ServiceLoader.load(TopicFormat.class, TopicFormat.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();

    private final Format keys;
    private final Format values;
    private final DecodeLimit limit;
    private final FramedData framed;
    private @Nullable DescribedMessage keyMessage;
    private @Nullable DescribedMessage valueMessage;
    private String context = "";

    /** Those of the last record. Each lookup would otherwise build and hash a name. */
    private Subjects subjects = new Subjects("", "");

    private record Subjects(String context, String topic, String ofKeys, String ofValues) {
        Subjects(String context, String topic) {
            this(context, topic, context + topic + "-key", context + topic + "-value");
        }
    }

    /**
     * A decoder for a node.
     *
     * @param maxDecodedMib larger keys and values are not decoded with their schema, because their JSON takes many times the memory
     */
    public RecordDecoder(Format keys, Format values, SchemaCatalog schemas, int maxDecodedMib) {
        this(keys, values, schemas, maxDecodedMib, DecodeLimit.OF_NODE);
    }

    /** A decoder whose keys and values may expand to this limit. */
    public RecordDecoder(Format keys, Format values, SchemaCatalog schemas, int maxDecodedMib, DecodeLimit limit) {
        this.limit = limit;
        this.keys = keys;
        this.values = values;
        framed = new FramedData(schemas, maxDecodedMib, limit);
    }

    /** Reads keys and values as these messages from now on, and returns itself. Null keeps the format. */
    public RecordDecoder reading(@Nullable DescribedMessage key, @Nullable DescribedMessage value) {
        keyMessage = key;
        valueMessage = value;
        return this;
    }

    /** Looks ids up in this context of the registry from now on, and returns itself. Empty text lets the registry choose. */
    public RecordDecoder inContext(String name) {
        if (name.contains(":")) {
            throw new UnfitData("a context is a name such as .eu, without colons");
        }
        context = name.isEmpty() || name.equals(".") ? "" : (name.startsWith(".") ? ":" : ":.") + name + ":";
        return this;
    }

    /** From now on, data of a topic's subject has a problem unless it names a schema and fits it. */
    public void checkSchemas() {
        framed.checks = true;
    }

    /** Whether the key or the value has a problem. Hex takes any bytes, so it is no way to decode them. */
    public boolean isUndecodable(ConsumerRecord<byte[], byte[]> record) {
        return Stream.of(true, false).anyMatch(key -> {
            byte[] bytes = key ? record.key() : record.value();
            Format format = key ? keys : values;
            return bytes != null
                    && show(record, key, bytes, format == Format.HEX ? Format.AUTO : format)
                                    .problem()
                            != null;
        });
    }

    /** The subject of a record's values, if nothing says what they should be. */
    public Optional<String> lackingSubject(ConsumerRecord<byte[], byte[]> record) {
        return Optional.of(subject(record, false))
                .filter(subject -> valueMessage == null
                        && (values == Format.AUTO || values == Format.HEX)
                        && !framed.hasSubject(subject));
    }

    /** The whole record as text. */
    public ShownRecord show(ConsumerRecord<byte[], byte[]> record) {
        if (record instanceof OversizedRecord oversized) {
            Payload notRead = Payload.notRead(oversized);
            return new ShownRecord(
                    record.partition(), record.offset(), record.timestamp(), null, notRead, List.of(), 0, null);
        }
        List<ShownRecord.ShownHeader> headers = new ArrayList<>();
        DecodedSize ofHeaders = limit.sizeFor(0);
        record.headers()
                .forEach(header -> headers.add(new ShownRecord.ShownHeader(
                        header.key(),
                        header.value() == null ? null : fitting(show(header), header.value(), ofHeaders::takeTreeOf))));
        return new ShownRecord(
                record.partition(),
                record.offset(),
                record.timestamp(),
                show(record, true),
                show(record, false),
                headers,
                headers.size(),
                DeadLetters.origin(record).orElse(null));
    }

    /** The key alone, which is quicker. */
    public @Nullable Payload showKey(ConsumerRecord<byte[], byte[]> record) {
        return show(record, true);
    }

    /** The readings of a key or a value: the one that is shown, then that of a schema if a guess was preferred to it. */
    public List<@Nullable Payload> readings(
            ConsumerRecord<byte[], byte[]> record, boolean key, @Nullable Payload shown) {
        if (shown == null || shown.guess() == null || shown.schema() != null) {
            return Collections.singletonList(shown);
        }
        Payload other = framed.otherReading(subject(record, key), key ? record.key() : record.value())
                .orElse(null);
        return other == null ? Collections.singletonList(shown) : Arrays.asList(shown, other);
    }

    /** Why the registry could not be asked for a record so far. */
    public Optional<SchemaCatalog.Unavailable> outage() {
        return framed.outage();
    }

    private Payload show(Header header) {
        byte[] bytes = header.value();
        if (values == Format.HEX) {
            return Payload.hex(bytes);
        }
        return DeadLetters.number(header)
                .map(number -> Payload.of("long", bytes, number))
                .orElseGet(() -> Guesses.of(bytes));
    }

    /** Conditions and downloads build the tree of JSON, so JSON whose tree would be too large counts as text. */
    private static Payload fitting(Payload shown, byte[] bytes, Consumer<byte[]> checkTree) {
        try {
            if (shown.format().equals("json")) {
                checkTree.accept(bytes);
            }
            return shown;
        } catch (TooLargeData tooLarge) {
            return Format.TEXT.show(bytes).withProblem(FramedData.notDecoded(String.valueOf(tooLarge.getMessage())));
        }
    }

    private @Nullable Payload show(ConsumerRecord<byte[], byte[]> record, boolean key) {
        byte[] bytes = key ? record.key() : record.value();
        return bytes == null
                ? null
                : fitting(show(record, key, bytes, key ? keys : values), bytes, limit::requireTreeFits);
    }

    private Payload show(ConsumerRecord<byte[], byte[]> record, boolean key, byte[] bytes, Format format) {
        DescribedMessage message = key ? keyMessage : valueMessage;
        if (message != null) {
            return show(message, bytes);
        }
        if (format != Format.AUTO && format != Format.SCHEMA) {
            return format.show(bytes);
        }
        for (TopicFormat own : TOPIC_FORMATS) {
            if (own.covers(record.topic()) && record.key() != null) {
                return show(own, record, key);
            }
        }
        Header naming = record.headers().lastHeader(Framing.header(key));
        byte[] header = naming == null ? null : naming.value();
        return format == Format.SCHEMA || (framed.checks && framed.hasSubject(subject(record, key)))
                ? framed.showBySchema(subject(record, key), header, bytes)
                : framed.show(subject(record, key), header, bytes);
    }

    private Payload show(DescribedMessage message, byte[] bytes) {
        try {
            return Payload.of("protobuf", bytes.length, message.read(bytes, limit), null, limit);
        } catch (UnfitData unfit) {
            return Guesses.of(bytes).withProblem(FramedData.notDecoded(String.valueOf(unfit.getMessage())));
        }
    }

    private String subject(ConsumerRecord<?, ?> record, boolean key) {
        if (!record.topic().equals(subjects.topic()) || !context.equals(subjects.context())) {
            subjects = new Subjects(context, record.topic());
        }
        return key ? subjects.ofKeys() : subjects.ofValues();
    }

    private static Payload show(TopicFormat format, ConsumerRecord<byte[], byte[]> record, boolean key) {
        byte[] bytes = key ? record.key() : record.value();
        try {
            TopicFormat.Read read = format.read(record.topic(), record.key(), key ? null : bytes);
            return Payload.of(
                    "internal", bytes, JsonData.text(key ? read.key() : Objects.requireNonNull(read.value())));
        } catch (UnfitData unfit) {
            return Payload.hex(bytes).withProblem("Not decoded: " + unfit.getMessage());
        }
    }
}

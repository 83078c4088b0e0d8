package io.ottla.records.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.UnfitData;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.Utf8;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Generated values, sound and damaged, get the same verdict from the check of a contract as from their format's own reader. */
class ReadersVerdictProperties {
    private static final int SCHEMAS = 150;
    private static final int VALUES = 100;
    private static final List<String> AVRO_LEAVES = List.of(
            "'null'",
            "'int'",
            "'long'",
            "'float'",
            "'double'",
            "'bytes'",
            "'string'",
            "{'type':'string','logicalType':'uuid'}",
            "{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}",
            "{'type':'fixed','name':'NAME','size':3,'logicalType':'decimal','precision':4,'scale':2}",
            "{'type':'int','logicalType':'time-millis'}",
            "{'type':'long','logicalType':'time-micros'}",
            "{'type':'enum','name':'NAME','symbols':['A','B','C']}");
    private static final List<String> PROTOBUF_TYPES =
            List.of("bool", "int32", "sint64", "fixed32", "double", "string", "bytes", "E", "M");

    private Random random;
    private int names;
    private int refused;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void avro(long seed) throws IOException {
        random = new Random(seed);
        GenericData data = convertingData();
        for (int count = 0; count < SCHEMAS; count++) {
            String text = avroRecord(2).replace('\'', '"');
            Schema schema = new Schema.Parser().parse(text);
            PlainCodec codec = PlainCodec.of(SchemaType.AVRO, text, List.of(), false);
            for (int value = 0; value < VALUES; value++) {
                ByteArrayOutputStream sound = new ByteArrayOutputStream();
                new GenericDatumWriter<>(schema, data)
                        .write(avroValue(schema), EncoderFactory.get().directBinaryEncoder(sound, null));
                compare(text, codec, new byte[0], sound.toByteArray(), bytes -> avroReads(schema, data, bytes));
            }
        }
        assertThat(refused).isBetween(SCHEMAS * VALUES / 5, SCHEMAS * VALUES * 9 / 10);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void protobuf(long seed) {
        random = new Random(seed);
        for (int count = 0; count < SCHEMAS; count++) {
            String text = protoFile();
            Descriptor type =
                    new ProtobufLanguage().parse(text, List.of(), false).file().findMessageTypeByName("M");
            PlainCodec codec = PlainCodec.of(SchemaType.PROTOBUF, text, List.of(), false);
            for (int value = 0; value < VALUES; value++) {
                compare(text, codec, new byte[1], message(type, 2).toByteArray(), bytes -> protobufReads(type, bytes));
            }
        }
        assertThat(refused).isBetween(SCHEMAS * VALUES / 5, SCHEMAS * VALUES * 9 / 10);
    }

    private void compare(String schema, PlainCodec codec, byte[] prefix, byte[] sound, Predicate<byte[]> reads) {
        assertThat(reads.test(sound)).isTrue();
        for (byte[] bytes : List.of(sound, damaged(sound))) {
            String why;
            try {
                why = codec.misfit(
                                ByteBuffer.allocate(prefix.length + bytes.length)
                                        .put(prefix)
                                        .put(bytes)
                                        .flip(),
                                DecodeLimit.BRIEF,
                                false)
                        .orElse("");
            } catch (UnfitData endless) {
                continue;
            }
            // Avro's Java reader ignores the size of a block, but a reader that skips the field follows it.
            if (!why.contains("the size that it states")) {
                assertThat(why.isEmpty())
                        .as("%s under %s: %s", Arrays.toString(bytes), schema, why)
                        .isEqualTo(reads.test(bytes));
            }
            refused += why.isEmpty() ? 0 : 1;
        }
    }

    private byte[] damaged(byte[] sound) {
        if (sound.length == 0 || random.nextInt(5) == 0) {
            return Arrays.copyOf(sound, random.nextInt(sound.length + 3));
        }
        byte[] copy = sound.clone();
        int at = random.nextInt(copy.length);
        copy[at] = (byte) (random.nextBoolean() ? random.nextInt() : copy[at] ^ 1 << random.nextInt(8));
        return copy;
    }

    /** Java's reader replaces wrong UTF-8 and takes short UUIDs and long decimals. Python's throws or rounds, and so does this one. */
    private static GenericData convertingData() {
        GenericData data = new GenericData().setFastReaderEnabled(false);
        data.addLogicalTypeConversion(new TimeConversions.TimeMillisConversion());
        data.addLogicalTypeConversion(new TimeConversions.TimeMicrosConversion());
        data.addLogicalTypeConversion(new Conversions.UUIDConversion() {
            @Override
            public UUID fromCharSequence(CharSequence value, Schema schema, LogicalType type) {
                UUID id = super.fromCharSequence(value, schema, type);
                return id.toString().equalsIgnoreCase(value.toString()) ? id : UUID.fromString("none");
            }
        });
        data.addLogicalTypeConversion(new Conversions.DecimalConversion());
        return data;
    }

    private static boolean avroReads(Schema schema, GenericData data, byte[] bytes) {
        GenericDatumReader<Object> reader = new GenericDatumReader<>(schema, schema, data) {
            @Override
            protected Object readString(Object old, Schema expected, Decoder in) throws IOException {
                return UTF_8.newDecoder()
                        .decode(ByteBuffer.wrap(sized(in.readString(null))))
                        .toString();
            }

            @Override
            protected Object newArray(Object old, int size, Schema type) {
                return new ArrayList<>();
            }

            @Override
            protected Object newMap(Object old, int size) {
                return super.newMap(old, 0);
            }
        };
        try {
            BinaryDecoder in = DecoderFactory.get().binaryDecoder(bytes, null);
            Object value = reader.read(null, in);
            // The writer refuses a decimal beyond its precision.
            new GenericDatumWriter<>(schema, data)
                    .write(value, EncoderFactory.get().directBinaryEncoder(new ByteArrayOutputStream(), null));
            return in.isEnd();
        } catch (IOException | RuntimeException unread) {
            return false;
        }
    }

    private static byte[] sized(Utf8 text) {
        return Arrays.copyOf(text.getBytes(), text.getByteLength());
    }

    private String avroRecord(int depth) {
        return IntStream.range(0, 1 + random.nextInt(4))
                .mapToObj(field -> "{'name':'f" + field + "','type':" + avroType(depth) + "}")
                .collect(Collectors.joining(",", "{'type':'record','name':'R" + names++ + "','fields':[", "]}"));
    }

    private String avroType(int depth) {
        return switch (depth == 0 ? -1 : random.nextInt(8)) {
            case 0 -> avroRecord(depth - 1);
            case 1 -> "{'type':'array','items':['null'," + avroRecord(depth - 1) + "]}";
            case 2 -> "{'type':'map','values':" + avroType(depth - 1) + "}";
            case 3 -> "['null','string'," + avroRecord(depth - 1) + "]";
            default -> AVRO_LEAVES.get(random.nextInt(AVRO_LEAVES.size())).replace("NAME", "N" + names++);
        };
    }

    private Object avroValue(Schema type) {
        return switch (type.getLogicalType()) {
            case LogicalTypes.Uuid _ -> new UUID(random.nextLong(), random.nextLong());
            case LogicalTypes.Decimal _ -> BigDecimal.valueOf(random.nextInt(-9_999, 10_000), 2);
            case LogicalTypes.TimeMillis _, LogicalTypes.TimeMicros _ ->
                LocalTime.ofSecondOfDay(random.nextInt(86_400));
            case null, default -> plainAvroValue(type);
        };
    }

    private Object plainAvroValue(Schema type) {
        return switch (type.getType()) {
            case RECORD -> {
                GenericData.Record record = new GenericData.Record(type);
                type.getFields().forEach(field -> record.put(field.pos(), avroValue(field.schema())));
                yield record;
            }
            case ARRAY ->
                IntStream.range(0, random.nextInt(3))
                        .mapToObj(_ -> avroValue(type.getElementType()))
                        .toList();
            case MAP -> Collections.singletonMap(text(), avroValue(type.getValueType()));
            case UNION ->
                avroValue(type.getTypes().get(random.nextInt(type.getTypes().size())));
            case ENUM -> new GenericData.EnumSymbol(type, "B");
            case STRING -> text();
            case BYTES -> ByteBuffer.wrap(text().getBytes(UTF_8));
            case INT -> Integer.valueOf(random.nextInt() >> random.nextInt(32));
            case LONG -> Long.valueOf(random.nextLong() >> random.nextInt(64));
            case FLOAT -> Float.valueOf(random.nextFloat());
            case DOUBLE -> Double.valueOf(random.nextDouble());
            default -> null;
        };
    }

    private String text() {
        return List.of("", "tea", "Köln", "茶👍").get(random.nextInt(4));
    }

    private String protoFile() {
        boolean proto2 = random.nextBoolean();
        StringBuilder text = new StringBuilder("syntax = 'proto" + (proto2 ? 2 : 3) + "'; message M {");
        for (int number = 1; number < 7; number++) {
            String type = PROTOBUF_TYPES.get(random.nextInt(PROTOBUF_TYPES.size()));
            String label = switch (random.nextInt(3)) {
                case 0 -> "repeated";
                case 1 -> proto2 && !type.equals("M") ? "required" : "optional";
                default -> "optional";
            };
            text.append(" %s %s f%d = %d;".formatted(label, type, number, number * number));
        }
        return text + "} enum E { A = 0; B = 1; }";
    }

    private Message message(Descriptor type, int depth) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            boolean ends = depth == 0 && field.getType() == FieldDescriptor.Type.MESSAGE;
            for (int count = field.isRequired() ? 1 : ends ? 0 : random.nextInt(3); count > 0; count--) {
                Object value = switch (field.getJavaType()) {
                    case BOOLEAN -> random.nextBoolean();
                    case INT -> Integer.valueOf(random.nextInt() >> random.nextInt(32));
                    case LONG -> Long.valueOf(random.nextLong());
                    case STRING -> text();
                    case BYTE_STRING -> ByteString.copyFromUtf8(text());
                    case ENUM -> field.getEnumType().findValueByNumber(random.nextInt(2));
                    case MESSAGE -> message(type, depth - 1);
                    default -> Double.valueOf(random.nextDouble());
                };
                var _ = field.isRepeated() ? message.addRepeatedField(field, value) : message.setField(field, value);
            }
        }
        return message.build();
    }

    private static boolean protobufReads(Descriptor type, byte[] bytes) {
        try {
            return readsEachKnownField(DynamicMessage.parseFrom(type, bytes));
        } catch (IOException unread) {
            return false;
        }
    }

    /** The reader puts a value of another type aside in silence. A closed enum's unknown number may be that of a newer version. */
    private static boolean readsEachKnownField(Message message) {
        for (var aside : message.getUnknownFields().asMap().entrySet()) {
            FieldDescriptor field = message.getDescriptorForType().findFieldByNumber(aside.getKey());
            if (field != null && !(field.getType() == FieldDescriptor.Type.ENUM && hasOnlyNumbers(aside.getValue()))) {
                return false;
            }
        }
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            for (Object value : field.getValue() instanceof List<?> list ? list : List.of(field.getValue())) {
                if (value instanceof Message inner && !readsEachKnownField(inner)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean hasOnlyNumbers(UnknownFieldSet.Field field) {
        return field.getFixed32List().isEmpty()
                && field.getFixed64List().isEmpty()
                && field.getLengthDelimitedList().isEmpty()
                && field.getGroupList().isEmpty();
    }
}

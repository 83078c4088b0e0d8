package io.ottla.integration.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import io.ottla.serdes.avro.AvroDeserializer;
import io.ottla.serdes.avro.AvroSerializer;
import io.ottla.serdes.json.JsonRecord;
import io.ottla.serdes.json.JsonSchemaDeserializer;
import io.ottla.serdes.json.JsonSchemaSerializer;
import io.ottla.serdes.protobuf.ProtobufDeserializer;
import io.ottla.serdes.protobuf.ProtobufSerializer;
import io.ottla.testkit.OttlaCluster;
import io.ottla.testkit.OttlaTest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.util.RandomData;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For generated schemas, a broker accepts all that the serializers write. Of damaged copies it accepts only what the deserializers read. */
@Tag("nodes")
@Tag("part:http")
@OttlaTest(shared = true)
class GeneratedContractsTest {
    private static final int SEEDS = Integer.getInteger("ottla.seeds", Boolean.getBoolean("ottla.long") ? 400 : 12);
    private static final int VALID = 20;
    private static final int DAMAGED = 300;
    private static final int DEPTH = 3;
    private static final String[] AVRO_TYPES = {"null", "boolean", "int", "long", "float", "double", "bytes", "string"};
    private static final String[] PROTOBUF_TYPES = {
        "bool", "int32", "sint64", "fixed32", "double", "string", "bytes", "E", "M"
    };

    private Random random;
    private int names;

    @ParameterizedTest
    @ValueSource(strings = {"avro", "protobuf", "json"})
    void acceptsAllValidRecordsAndOnlyReadableOnes(String format, OttlaCluster cluster) throws Exception {
        Map<String, Object> settings =
                Map.of("schema.registry.url", cluster.httpUrl(), "json.fail.invalid.schema", true);
        int refused = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            random = new Random(seed);
            String topic = format + "-" + seed;
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)
                                .configs(Map.of(
                                        "confluent.value.schema.validation",
                                        "true",
                                        "ottla.schema.validation.content",
                                        "true"))))
                        .all()
                        .get();
            }
            Supplier<byte[]> writer = switch (format) {
                case "avro" -> writer(new AvroSerializer<>(), settings, topic, avro());
                case "protobuf" -> writer(new ProtobufSerializer<DynamicMessage>(), settings, topic, protobuf());
                default -> writer(new JsonSchemaSerializer<>(), settings, topic, json());
            };
            try (RawProducer raw = new RawProducer(cluster.bootstrapServers(), topic).ready();
                    Deserializer<?> reader = switch (format) {
                        case "avro" -> new AvroDeserializer<>();
                        case "protobuf" -> new ProtobufDeserializer<>();
                        default -> new JsonSchemaDeserializer<>();
                    }) {
                reader.configure(settings, false);
                byte[][] valid = Stream.generate(writer).limit(VALID).toArray(byte[][]::new);
                var answer = raw.produce(RawProducer.values(valid));
                assertThat(RawProducer.error(answer))
                        .as("%s: %s", topic, answer.errorMessage())
                        .isEqualTo(Errors.NONE);
                for (int number = 0; number < DAMAGED; number++) {
                    byte[] damaged = damaged(valid[number % VALID]);
                    Errors error = RawProducer.error(raw.produce(RawProducer.values(damaged)));
                    if (error == Errors.NONE) {
                        reader.deserialize(topic, damaged);
                    } else {
                        assertThat(error).as(topic).isEqualTo(Errors.INVALID_RECORD);
                        refused++;
                    }
                }
            }
        }
        assertThat(refused).isBetween(SEEDS * DAMAGED / 10, SEEDS * DAMAGED - SEEDS);
    }

    private static <T> Supplier<byte[]> writer(
            Serializer<T> serializer, Map<String, Object> settings, String topic, Supplier<T> values) {
        serializer.configure(settings, false);
        return () -> serializer.serialize(topic, values.get());
    }

    /** Another length, or another byte behind the schema's id. */
    private byte[] damaged(byte[] valid) {
        byte[] copy =
                Arrays.copyOf(valid, random.nextInt(4) == 0 ? 5 + random.nextInt(valid.length - 2) : valid.length);
        if (copy.length == valid.length && copy.length > 5) {
            int at = 5 + random.nextInt(copy.length - 5);
            copy[at] = (byte) (random.nextBoolean() ? random.nextInt() : copy[at] ^ 1 << random.nextInt(8));
        }
        return copy;
    }

    private Supplier<Object> avro() {
        return new RandomData(avroRecord(0), VALID, random.nextLong()).iterator()::next;
    }

    private Schema avroRecord(int depth) {
        List<Schema.Field> fields = IntStream.range(0, 1 + random.nextInt(5))
                .mapToObj(number -> new Schema.Field("f" + number, avroType(depth + 1)))
                .toList();
        return Schema.createRecord("R" + names++, null, null, false, fields);
    }

    private Schema avroType(int depth) {
        return switch (random.nextInt(depth < DEPTH ? 9 : 4)) {
            case 0 -> Schema.createEnum("E" + names++, null, null, List.of("A", "B", "C"));
            case 4 -> Schema.createFixed("F" + names++, null, null, 1 + random.nextInt(4));
            case 5 -> Schema.createArray(avroType(depth + 1));
            case 6 -> Schema.createMap(avroType(depth + 1));
            case 7 ->
                Schema.createUnion(
                        Schema.create(Schema.Type.NULL), Schema.create(Schema.Type.STRING), avroRecord(depth));
            case 8 -> avroRecord(depth);
            default -> new Schema.Parser().parse('"' + AVRO_TYPES[random.nextInt(AVRO_TYPES.length)] + '"');
        };
    }

    private Supplier<DynamicMessage> protobuf() {
        boolean proto2 = random.nextBoolean();
        StringBuilder text = new StringBuilder(
                "syntax = 'proto" + (proto2 ? 2 : 3) + "'; enum E { A = 0; B = 1; } message First {} message M {");
        for (int number = 1; number < 9; number++) {
            String type = PROTOBUF_TYPES[random.nextInt(PROTOBUF_TYPES.length)];
            String declared = switch (random.nextInt(4)) {
                case 0 -> "repeated " + type;
                case 1 -> "map<string, " + type + ">";
                case 2 -> (!proto2 ? "" : type.equals("M") ? "optional " : "required ") + type;
                default -> "optional " + type;
            };
            text.append(" %s f%d = %d;".formatted(declared, number, number * number));
        }
        Descriptor type = new ProtobufLanguage()
                .parse(text + "}", List.of(), false)
                .file()
                .findMessageTypeByName("M");
        return () -> message(type, 0);
    }

    private DynamicMessage message(Descriptor type, int depth) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            boolean needed = field.isRequired() || type.getOptions().getMapEntry();
            for (int left = needed ? 1 : depth < DEPTH ? random.nextInt(3) : 0; left > 0; left--) {
                if (field.isRepeated()) {
                    message.addRepeatedField(field, value(field, depth));
                } else {
                    message.setField(field, value(field, depth));
                }
            }
        }
        return message.build();
    }

    private Object value(FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case BOOLEAN -> random.nextBoolean();
            case INT -> random.nextInt();
            case LONG -> random.nextLong();
            case FLOAT -> random.nextFloat();
            case DOUBLE -> random.nextDouble();
            case STRING -> "\u00e4" + random.nextInt(100);
            case BYTE_STRING -> ByteString.copyFrom(new byte[] {-1, (byte) random.nextInt()});
            case ENUM -> field.getEnumType().getValues().get(random.nextInt(2));
            case MESSAGE -> message(field.getMessageType(), depth + 1);
        };
    }

    private Supplier<Object> json() {
        JsonNode schema = jsonType(0);
        return () -> new JsonRecord(schema, jsonValue(schema));
    }

    private JsonNode jsonType(int depth) {
        ObjectNode type = JsonNodeFactory.instance.objectNode();
        switch (depth == 0 ? 4 : random.nextInt(depth < DEPTH ? 5 : 3)) {
            case 0 -> type.put("type", "integer").put("maximum", 500);
            case 1 -> type.put("type", "string").put("pattern", "^s[0-9]+$");
            case 2 -> type.put("type", "boolean");
            case 3 -> type.put("type", "array").set("items", jsonType(depth + 1));
            default -> {
                type.put("type", "object")
                        .put("additionalProperties", random.nextBoolean())
                        .putArray("required")
                        .add("p0");
                for (int number = random.nextInt(4); number >= 0; number--) {
                    type.withObjectProperty("properties").set("p" + number, jsonType(depth + 1));
                }
            }
        }
        return type;
    }

    private JsonNode jsonValue(JsonNode type) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (type.path("type").asText()) {
            case "integer" -> nodes.numberNode(random.nextInt(501));
            case "string" -> nodes.textNode("s" + random.nextInt(1_000));
            case "boolean" -> nodes.booleanNode(random.nextBoolean());
            case "array" ->
                nodes.arrayNode()
                        .addAll(Stream.generate(() -> jsonValue(type.get("items")))
                                .limit(random.nextInt(3))
                                .toList());
            default -> {
                ObjectNode object = nodes.objectNode();
                type.get("properties").properties().forEach(one -> object.set(one.getKey(), jsonValue(one.getValue())));
                yield object;
            }
        };
    }
}

package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Map;
import org.apache.avro.Schema;

/** The types that Debezium names by {@code connect.name} instead of an Avro logical type. */
final class DebeziumTypes {
    private static final String DECIMAL = "io.debezium.data.VariableScaleDecimal";
    private static final Map<String, String> TIMES = Map.of(
            "io.debezium.time.Date", "date",
            "io.debezium.time.Time", "time-millis",
            "io.debezium.time.MicroTime", "time-micros",
            "io.debezium.time.NanoTime", "time-nanos",
            "io.debezium.time.Timestamp", "local-timestamp-millis",
            "io.debezium.time.MicroTimestamp", "local-timestamp-micros",
            "io.debezium.time.NanoTimestamp", "local-timestamp-nanos");

    private DebeziumTypes() {}

    /** The logical type with the same meaning; empty text if it is no time. */
    static String time(Schema type) {
        String name = type.getProp("connect.name");
        String time = name == null ? "" : TIMES.getOrDefault(name, "");
        boolean small = time.equals("date") || time.equals("time-millis");
        return type.getType() == (small ? Schema.Type.INT : Schema.Type.LONG) ? time : "";
    }

    /** Whether it is the record of a scale and an unscaled value. */
    static boolean isDecimal(Schema record) {
        return record.getFullName().equals(DECIMAL)
                && record.getFields().size() == 2
                && has(record, "scale", Schema.Type.INT)
                && has(record, "value", Schema.Type.BYTES);
    }

    private static boolean has(Schema record, String name, Schema.Type type) {
        Schema.Field field = record.getField(name);
        return field != null
                && field.schema().getType() == type
                && field.schema().getLogicalType() == null;
    }

    /** The number that a record's fields stand for, or else the fields. */
    static JsonNode show(Schema record, JsonNode fields) {
        int scale = fields.path("scale").asInt();
        return isDecimal(record) && Math.abs((long) scale) <= Decimals.MAX_DIGITS
                ? Decimals.show(Bytes.of(fields.path("value"), ""), scale).orElse(fields)
                : fields;
    }

    /** The fields of a decimal that is typed as a number, or else the value. */
    static JsonNode fields(Schema record, JsonNode value, String path) {
        if (value.isObject() || !isDecimal(record)) {
            return value;
        }
        BigDecimal number = Decimals.require(value, path);
        return JsonData.NODES
                .objectNode()
                .put("scale", number.scale())
                .set("value", Bytes.base64(number.unscaledValue().toByteArray()));
    }
}

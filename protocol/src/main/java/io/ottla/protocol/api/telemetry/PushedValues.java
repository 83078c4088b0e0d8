package io.ottla.protocol.api.telemetry;

import io.ottla.limits.clients.ClientKey;
import io.ottla.limits.clients.ClientPushes;
import io.ottla.limits.clients.ClientPushes.Value;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.shaded.com.google.protobuf.CodedInputStream;
import org.apache.kafka.shaded.com.google.protobuf.WireFormat;
import org.apache.kafka.shaded.io.opentelemetry.proto.common.v1.KeyValue;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Metric;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ScopeMetrics;

/** Reads the sums and gauges of a push. It parses one metric at a time, so that a push cannot grow to many times its size (safety rule X1). */
final class PushedValues {
    private static final int MAX_METRIC_BYTES = 64 * 1024;
    private static final List<Integer> PATH_TO_METRICS = List.of(
            MetricsData.RESOURCE_METRICS_FIELD_NUMBER,
            ResourceMetrics.SCOPE_METRICS_FIELD_NUMBER,
            ScopeMetrics.METRICS_FIELD_NUMBER);

    private final Subscription wanted;
    private final Map<List<String>, Value> values = new LinkedHashMap<>();
    private int leftOut;

    /** @throws IOException if the bytes are no OpenTelemetry metrics */
    PushedValues(ByteBuffer bytes, Subscription wanted) throws IOException {
        this.wanted = wanted;
        read(CodedInputStream.newInstance(bytes), 0);
    }

    List<Value> values() {
        return List.copyOf(values.values());
    }

    /** How many wanted values were too many. A metric that is too large counts as one. */
    int leftOut() {
        return leftOut;
    }

    private void read(CodedInputStream in, int depth) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) != PATH_TO_METRICS.get(depth)
                    || WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                in.skipField(tag);
                continue;
            }
            int length = in.readRawVarint32();
            int outer = in.pushLimit(length);
            if (depth + 1 < PATH_TO_METRICS.size()) {
                read(in, depth + 1);
            } else if (length <= MAX_METRIC_BYTES) {
                add(Metric.parseFrom(in));
            } else {
                in.skipRawBytes(length);
                leftOut++;
            }
            in.popLimit(outer);
        }
    }

    private void add(Metric metric) {
        if (!wanted.wants(metric.getName())) {
            return;
        }
        String name = ClientKey.shown(metric.getName());
        for (NumberDataPoint point : metric.hasSum()
                ? metric.getSum().getDataPointsList()
                : metric.getGauge().getDataPointsList()) {
            double value = point.hasAsInt() ? (double) point.getAsInt() : point.getAsDouble();
            if (values.size() >= ClientPushes.MAX_OF_A_CLIENT) {
                leftOut++;
            } else if (Double.isFinite(value)) {
                String attributes = ClientKey.shown(point.getAttributesList().stream()
                        .map(PushedValues::text)
                        .sorted()
                        .collect(Collectors.joining(",")));
                values.put(List.of(name, attributes), new Value(name, attributes, value));
            }
        }
    }

    private static String text(KeyValue attribute) {
        return attribute.getKey() + "="
                + (attribute.getValue().hasIntValue()
                        ? String.valueOf(attribute.getValue().getIntValue())
                        : attribute.getValue().getStringValue());
    }
}

package io.ottla.streams.oracle;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.SessionWindowedSerializer;
import org.apache.kafka.streams.kstream.TimeWindowedDeserializer;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.WindowedSerdes;

/** Lists which settings StreamsConfig and the windowed serdes refuse, and what the clients get. */
public final class SettingsScenario {
    private static final String EOS = "processing.guarantee=exactly_once_v2 ";
    private static final List<String> CASES = List.of(
            "security.protocol=carrier-pigeon",
            "security.protocol=ssl",
            "send.buffer.bytes=-2",
            "receive.buffer.bytes=-2",
            "receive.buffer.bytes=-1",
            "retry.backoff.ms=-1",
            "metadata.recovery.strategy=other",
            "built.in.metrics.version=0.10",
            "rack.aware.assignment.strategy=other",
            EOS + "max.in.flight.requests.per.connection=6",
            EOS + "producer.max.in.flight.requests.per.connection=many",
            EOS + "max.in.flight.requests.per.connection=5",
            "max.in.flight.requests.per.connection=6",
            "group.protocol=streams group.instance.id=a",
            "group.protocol=streams consumer.group.instance.id=a",
            "group.protocol=streams main.consumer.group.instance.id=a",
            "group.instance.id=a",
            "client.tag.=a",
            "client.tag.zone=",
            "client.tag." + "k".repeat(21) + "=a",
            "client.tag.zone=" + "v".repeat(31),
            "client.tag.a=1 client.tag.b=1 client.tag.c=1 client.tag.d=1 client.tag.e=1 client.tag.f=1",
            "rack.aware.assignment.tags=zone",
            "rack.aware.assignment.tags=zone client.tag.zone=a",
            "consumer.enable.metrics.push=false",
            "main.consumer.enable.metrics.push=false",
            "admin.enable.metrics.push=false",
            "consumer.enable.metrics.push=false main.consumer.enable.metrics.push=true",
            "enable.metrics.push=false admin.enable.metrics.push=false");

    private SettingsScenario() {}

    public static List<String> run(int seed, String directory) {
        List<String> seen = new ArrayList<>();
        for (String given : CASES) {
            seen.add(given + ": " + ChecksScenario.outcome(() -> clients(given)));
        }
        for (Map<String, String> given : List.of(
                Map.<String, String>of(),
                Map.of("window.size.ms", "5"),
                Map.of("windowed.inner.class.serde", Serdes.StringSerde.class.getName()),
                Map.of("windowed.inner.class.serde", Serdes.LongSerde.class.getName()),
                Map.of(
                        "windowed.inner.serializer.class",
                        "no.such.Class",
                        "windowed.inner.deserializer.class",
                        "no.such.Class"))) {
            for (Serde<Windowed<String>> serde : List.of(
                    WindowedSerdes.timeWindowedSerdeFrom(String.class, 5),
                    WindowedSerdes.sessionWindowedSerdeFrom(String.class))) {
                seen.add(ChecksScenario.failure(() -> serde.serializer().configure(given, true)));
                seen.add(ChecksScenario.failure(() -> serde.deserializer().configure(given, true)));
            }
        }
        seen.add(ChecksScenario.failure(() -> new TimeWindowedDeserializer<>().deserialize("topic", new byte[0])));
        seen.add(ChecksScenario.failure(() -> new SessionWindowedSerializer<>().serialize("topic", null)));
        return seen;
    }

    private static Object clients(String given) {
        Map<String, Object> settings =
                new HashMap<>(Map.of("application.id", "app", "bootstrap.servers", "unused.invalid:9092"));
        for (String setting : given.split(" ")) {
            String[] pair = setting.split("=", 2);
            settings.put(pair[0], pair[1].matches("true|false") ? Boolean.valueOf(pair[1]) : pair[1]);
        }
        StreamsConfig config = new StreamsConfig(settings);
        return Arrays.asList(
                config.getProducerConfigs("id").get("max.in.flight.requests.per.connection"),
                config.getAdminConfigs("id").get("enable.metrics.push"),
                config.getMainConsumerConfigs("group", "id", 1).get("main.consumer.enable.metrics.push"),
                config.getMainConsumerConfigs("group", "id", 1)
                        .get("internal.throw.on.fetch.stable.offset.unsupported"));
    }
}

package io.ottla.http.rest;

import static org.apache.kafka.common.config.ConfigDef.Importance.MEDIUM;
import static org.apache.kafka.common.config.ConfigDef.Type.BOOLEAN;
import static org.apache.kafka.common.config.ConfigDef.Type.INT;
import static org.apache.kafka.common.config.ConfigDef.Type.LONG;

import io.ottla.http.rest.member.MemberService;
import io.ottla.http.rest.schema.RegistryFormats;
import io.ottla.http.rest.settings.ProduceLimits;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.http.rest.settings.RestSettingsBuilder;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.parts.ContractPreview;
import io.ottla.parts.Part;
import io.ottla.parts.PartContext;
import io.ottla.parts.SettingGroup;
import io.ottla.registry.api.RegistryPart;
import io.ottla.web.endpoint.ApiDescriptions;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Range;

/** The REST proxy as a part of the node. */
public final class RestPart implements Part {
    private static final SettingGroup SETTINGS = new SettingGroup(
            "REST proxy",
            "ottla.rest.",
            new ConfigDef()
                    .define(
                            "produce.max.records.per.sec",
                            LONG,
                            ProduceLimits.NONE,
                            Range.atLeast(-1),
                            MEDIUM,
                            "The records per second that version 3 produces through this node; further ones"
                                    + " get 429. -1 for no limit.")
                    .define(
                            "produce.max.bytes.per.sec",
                            LONG,
                            ProduceLimits.NONE,
                            Range.atLeast(-1),
                            MEDIUM,
                            "The same limit for the bytes of keys and values.")
                    .define(
                            "consumer.max.instances",
                            INT,
                            RestSettingsBuilder.MAX_INSTANCES,
                            Range.atLeast(1),
                            MEDIUM,
                            "The consumer instances and group members of this node; further ones get 429.")
                    .define(
                            "consumer.instance.timeout.ms",
                            INT,
                            RestSettingsBuilder.INSTANCE_TIMEOUT_MS,
                            Range.between(1_000, 86_400_000),
                            MEDIUM,
                            "An instance that is unused for this long is deleted, and a caller's Kafka clients are closed. Use the same value on all"
                                    + " nodes.")
                    .define(
                            "consumer.heap.percent",
                            INT,
                            RestSettingsBuilder.HEAP_PERCENT,
                            Range.between(1, 80),
                            MEDIUM,
                            "The part of the heap for the records that members, queues, streams and the console read.")
                    .define(
                            RegistryFormats.ALLOW_NULL,
                            ConfigDef.Type.BOOLEAN,
                            false,
                            MEDIUM,
                            "Writes a null key or value even if the named schema does not allow null.")
                    .define(
                            "consumer.ignore.resets",
                            BOOLEAN,
                            false,
                            MEDIUM,
                            "Counts a completely written response as delivered even if its connection is reset."
                                    + " For load balancers that reset every connection."),
            Map.of(
                    "ottla.http.produce.max.records.per.sec",
                    "produce.max.records.per.sec",
                    "ottla.http.produce.max.bytes.per.sec",
                    "produce.max.bytes.per.sec"));

    @Override
    public String name() {
        return "rest";
    }

    @Override
    public String role() {
        return "http";
    }

    @Override
    public SettingGroup settings() {
        return SETTINGS;
    }

    @Override
    public Running start(PartContext node) {
        RestProxy proxy = new RestProxy(
                node.system(),
                () -> restSettings(node),
                node.observer(),
                new RegistryFormats(
                        RegistryPart.registry(node), node.settings(SETTINGS).getBoolean(RegistryFormats.ALLOW_NULL)));
        proxy.describeAlso(node.shared(ApiDescriptions.class, ApiDescriptions::new));
        proxy.preview(ContractPreview.of(node));
        MemberService.topicReplicas().forEach(node::keepReplicas);
        node.peers().onNewKey(() -> proxy.members().sealAgain());
        return new Running(proxy, proxy.health(), proxy);
    }

    /** The node's one budget for the records that HTTP callers read, also in the console. */
    public static ReadMemory readMemory(PartContext node) {
        int percent = node.settings(SETTINGS).getInt("consumer.heap.percent");
        return node.shared(ReadMemory.class, () -> new ReadMemory(RestSettingsBuilder.heapShare(percent)));
    }

    private static RestSettings restSettings(PartContext node) {
        AbstractConfig settings = node.settings(SETTINGS);
        return RestSettings.builder(node.clients(), node.peers())
                .tls(node.peerTls())
                .produceLimits(new ProduceLimits(
                        settings.getLong("produce.max.records.per.sec"), settings.getLong("produce.max.bytes.per.sec")))
                .maxInstances(settings.getInt("consumer.max.instances"))
                .instanceTimeout(Duration.ofMillis(settings.getInt("consumer.instance.timeout.ms")))
                .readMemory(readMemory(node))
                .meters(node.meters())
                .allows(node::allows)
                .isStarting(node::isStarting)
                .ignoreResets(settings.getBoolean("consumer.ignore.resets"))
                .build();
    }
}

package io.ottla.multinode.faults;

import static io.ottla.multinode.harness.JavaClients.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SecurityDisabledException;

/**
 * What clients find in a quiet cluster.
 *
 * @param things by their kind, and then by their names
 */
record Inventory(Map<String, Map<String, Object>> things) {
    static Inventory of(String bootstrap) {
        Inventory all = new Inventory(new TreeMap<>());
        try (Admin admin = JavaClients.admin(bootstrap)) {
            get(admin.listTopics().names()).stream()
                    .filter(topic -> !topic.matches("_schemas|_ottla_.*"))
                    .forEach(topic -> all.addTopic(admin, bootstrap, topic));
            get(admin.listGroups().all()).forEach(group -> all.addOffsets(admin, group));
            get(admin.describeUserScramCredentials().all()).forEach((user, keys) -> all.add("users", user, keys));
            get(admin.describeAcls(AclBindingFilter.ANY).values()).forEach(acl -> all.add("ACLs", acl.toString(), acl));
        } catch (SecurityDisabledException unsecured) {
            // The ACLs come last, and this cluster has none.
        }
        return all;
    }

    private void add(String kind, String name, Object thing) {
        things.computeIfAbsent(kind, first -> new TreeMap<>()).put(name, thing);
    }

    /** Compaction goes on in both clusters, so a compacted topic counts as its table. */
    private void addTopic(Admin admin, String bootstrap, String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Config settings = get(admin.describeConfigs(List.of(resource)).all()).get(resource);
        settings.entries().stream()
                .filter(one -> one.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .forEach(one -> add("settings", topic + " " + one.name(), one.value()));
        List<ConsumerRecord<String, String>> records = JavaClients.readAll(bootstrap, topic);
        // Connect's nodes write these as long as they run.
        if (topic.endsWith("-placement") || topic.contains("-status")) {
            add("topics", topic, "exists");
            return;
        }
        add("topics", topic, JavaClients.ends(bootstrap, topic));
        boolean compacted = settings.get("cleanup.policy").value().contains("compact");
        Map<String, String> content = new HashMap<>();
        for (ConsumerRecord<String, String> one : records) {
            content.compute(
                    one.partition() + " " + (compacted ? one.key() : one.offset()),
                    (place, earlier) -> compacted && one.value() == null
                            ? null
                            : one.offset() + " " + one.timestamp() + " " + one.key() + "=" + one.value());
        }
        add(compacted ? "tables" : "logs", topic, content);
    }

    private void addOffsets(Admin admin, GroupListing group) {
        String name = group.groupId();
        if (group.type().orElse(GroupType.CLASSIC) == GroupType.SHARE) {
            get(admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()))
                            .partitionsToOffsetInfo(name))
                    .forEach((partition, info) -> add("queue positions", name + " " + partition, info.startOffset()));
        } else {
            get(admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata())
                    .forEach((partition, offset) -> add("group offsets", name + " " + partition, offset.offset()));
        }
    }

    void assertHasAllOf(Inventory lost) {
        lost.things.forEach((kind, named) -> named.forEach(
                (name, thing) -> assertThat(things.getOrDefault(kind, Map.of()).get(name))
                        .as("%s: %s", kind, name)
                        .isEqualTo(thing)));
    }

    @Override
    public String toString() {
        return things.entrySet().stream()
                .map(kind -> kind.getValue().size() + " " + kind.getKey())
                .collect(Collectors.joining(", "));
    }
}

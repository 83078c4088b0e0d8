package io.ottla.integration.mirror;

import static io.ottla.clients.KafkaResults.result;
import static io.ottla.integration.mirror.Side.LINKS;
import static io.ottla.integration.mirror.Side.json;
import static io.ottla.integration.mirror.Side.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.clients.ClusterClients;
import io.ottla.integration.SmallClusters;
import io.ottla.mirror.flow.Mirror;
import io.ottla.server.certificates.CertificateAuthority;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A link and a flow between two clusters with SASL_SSL and ACLs. Bob may log in, but has no rights. */
@Tag("system")
@Tag("part:mirror")
class SecuredMirrorTest {
    private static CertificateAuthority authority;
    private static Side east;
    private static Side west;

    @BeforeAll
    static void startClusters(@TempDir Path folder) {
        authority = CertificateAuthority.openOrCreate(folder.resolve("ca"));
        Path key = authority.issue(folder.resolve("node"), "node", List.of("127.0.0.1", "localhost"));
        east = start(key);
        west = start(key);
    }

    @AfterAll
    static void stopClusters() {
        west.close();
        east.close();
    }

    @Test
    void aLinkWithAProvidedPasswordCopiesRecordsGroupsAndAcls(@TempDir Path folder) throws IOException {
        Path secrets = Files.writeString(folder.resolve("secrets"), "east=secret");
        AclBinding read = acl("orders", AclOperation.READ);
        AclBinding write = acl("orders", AclOperation.WRITE);
        AclBinding unrelated = acl("unrelated", AclOperation.READ);
        east.create("orders", "a");
        east.commit("orders", 1);
        result(east.admin.createAcls(List.of(read, write, unrelated)).all());

        json(west.tryLink("orders", east, "", asAdmin("${file:" + secrets + ":east}")));
        west.awaitRecords("orders", "0:a");
        west.awaitCommitted("orders", 1);
        soon(() -> assertThat(west.send("GET", "/metrics", "").body())
                .containsPattern("ottla_certificate_expiry_timestamp_seconds.role=\"trusted\".*use=\"link orders\""));
        soon(() -> assertThat(copiedAcls()).contains(read, write).doesNotContain(unrelated));
        result(east.admin.deleteAcls(List.of(write.toFilter())).all());
        soon(() -> assertThat(copiedAcls()).contains(read).doesNotContain(write));

        soon(() -> west.act("orders", "promote"));
        west.awaitStatus("orders", "/state", "WRITABLE");
        west.write("orders", "b");
        west.awaitRecords("orders", "0:a", "1:b");
        west.deleteLinks();
    }

    @Test
    void aLinkNamesTheAclsThatItLeavesBehindUntilItCopiesThem() {
        var alter = new AccessControlEntry("User:ops", "*", AclOperation.ALTER, AclPermissionType.ALLOW);
        AclBinding onCluster = acl(ResourceType.CLUSTER, "kafka-cluster", alter);
        east.create("left", "a");
        result(east.admin.createAcls(List.of(onCluster)).all());
        json(west.tryLink("left", east, "", asAdmin("secret")));

        west.awaitLink("left", "/warnings/acls", "User:ops ALLOW ALTER on CLUSTER kafka-cluster");

        west.deleteLinks();
        Map<String, String> link = new HashMap<>(asAdmin("secret"));
        link.put("acl.resource.types", "TOPIC,CLUSTER");
        east.create("taken", "a");
        json(west.tryLink("taken", east, "", link));
        soon(() -> assertThat(copiedAcls()).contains(onCluster));
        west.deleteLinks();
        result(east.admin.deleteAcls(List.of(onCluster.toFilter())).all());
        result(west.admin.deleteAcls(List.of(onCluster.toFilter())).all());
    }

    @Test
    void aWildcardAclOpensOnlyTheMirrorsUnlessTheLinkAsksForMore() {
        var etl = new AccessControlEntry("User:etl", "*", AclOperation.READ, AclPermissionType.ALLOW);
        List<AclBinding> wide = List.of(acl(ResourceType.TOPIC, "*", etl), acl(ResourceType.GROUP, "*", etl));
        east.create("narrow", "a");
        east.commit("narrow", 1);
        result(east.admin.createAcls(wide).all());
        json(west.tryLink("narrow", east, "", asAdmin("secret")));

        soon(() -> assertThat(copiedAcls())
                .filteredOn(acl -> acl.entry().equals(etl))
                .containsExactlyInAnyOrder(
                        acl(ResourceType.TOPIC, "narrow", etl), acl(ResourceType.GROUP, "narrow", etl)));
        json(west.send("PUT", LINKS + "/narrow/configs/acl.scope", Map.of("value", "all")));
        soon(() -> assertThat(copiedAcls())
                .filteredOn(acl -> acl.entry().equals(etl))
                .hasSameElementsAs(wide));
        result(east.admin
                .deleteAcls(wide.stream().map(AclBinding::toFilter).toList())
                .all());
        soon(() -> assertThat(copiedAcls()).noneMatch(acl -> acl.entry().equals(etl)));
        west.deleteLinks();
    }

    @Test
    void aRevokedAclDoesNotComeBackThroughTheOppositeLink() {
        AclBinding grant = acl(
                ResourceType.GROUP,
                "revoked",
                new AccessControlEntry("User:dan", "*", AclOperation.READ, AclPermissionType.ALLOW));
        east.create("westward", "a");
        west.create("eastward", "a");
        result(east.admin.createAcls(List.of(grant)).all());
        json(west.tryLink("westward", east, "", asAdmin("secret")));
        json(east.tryLink("eastward", west, "", asAdmin("secret")));
        soon(() -> assertThat(copiedAcls()).contains(grant));

        // The east's keeper runs first after the revocation.
        json(west.send("PUT", LINKS + "/westward/configs/acl.sync.enable", Map.of("value", "false")));
        west.awaitRounds("westward", east);
        result(east.admin.deleteAcls(List.of(grant.toFilter())).all());
        east.awaitRounds("eastward", west);
        assertThat(result(east.admin.describeAcls(grant.toFilter()).values())).isEmpty();
        json(west.send("DELETE", LINKS + "/westward/configs/acl.sync.enable", ""));
        soon(() -> assertThat(copiedAcls()).doesNotContain(grant));

        // After a failover the west's clients depend on its copy, so the east follows that.
        result(east.admin.createAcls(List.of(grant)).all());
        soon(() -> assertThat(copiedAcls()).contains(grant));
        json(west.send("POST", LINKS + "/westward/mirrors:failover", Map.of("mirror_topic_name_pattern", ".*")));
        result(east.admin.deleteAcls(List.of(grant.toFilter())).all());
        soon(() -> assertThat(result(east.admin.describeAcls(grant.toFilter()).values()))
                .contains(grant));
        west.deleteLinks();
        east.deleteLinks();
        for (Side side : List.of(east, west)) {
            result(side.admin.deleteAcls(List.of(grant.toFilter())).all());
        }
    }

    @Test
    void aNarrowedCopyDoesNotOutliveItsWildcardAtTheOldSource() {
        var fay = new AccessControlEntry("User:fay", "*", AclOperation.READ, AclPermissionType.ALLOW);
        AclBinding wide = acl(ResourceType.TOPIC, "*", fay);
        east.create("drill", "a");
        result(east.admin.createAcls(List.of(wide)).all());
        json(west.tryLink("drill", east, "", asAdmin("secret")));
        soon(() -> assertThat(copiedAcls()).contains(acl(ResourceType.TOPIC, "drill", fay)));
        Map<String, String> back = new HashMap<>(asAdmin("secret"));
        back.put("topics", "drilled.*");
        json(east.tryLink("drilled", west, "", back));

        west.act("drill", "reverse-and-start-mirror");
        east.awaitLink("drilled", "/topic_names/0", "drill");
        east.awaitRounds("drilled", west);
        var ofFay = new AclBindingFilter(ResourcePatternFilter.ANY, fay.toFilter());
        assertThat(result(east.admin.describeAcls(ofFay).values())).containsExactly(wide);

        west.deleteLinks();
        east.deleteLinks();
        for (Side side : List.of(east, west)) {
            result(side.admin.deleteAcls(List.of(ofFay)).all());
        }
    }

    @Test
    void aLinkNamesTheTopicsThatTheSourceHidesFromIt() {
        var all = new AccessControlEntry("User:carol", "*", AclOperation.ALL, AclPermissionType.ALLOW);
        var describe = new AccessControlEntry("User:carol", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW);
        AclBinding late = acl(ResourceType.TOPIC, "partly-hidden", all);
        List<AclBinding> rights =
                List.of(acl(ResourceType.TOPIC, "partly", all), acl(ResourceType.CLUSTER, "kafka-cluster", describe));
        east.create("partly", "a");
        east.create("partly-hidden", "a");
        east.create("not-selected", "a");
        result(east.admin.createAcls(rights).all());
        Map<String, String> link = new HashMap<>(login("PLAIN", PlainLoginModule.class, "carol", "secret"));
        link.putAll(Map.of("acl.sync.enable", "false", "consumer.offset.sync.enable", "false"));
        try {
            soon(() -> assertThat(west.tryLink("partly", east, "&validate_only=true", link)
                            .body())
                    .contains("mirroring"));
            json(west.tryLink("partly", east, "", link));
            west.awaitStatus("partly", "/state", "MIRRORING");

            west.awaitLink("partly", "/warnings/hidden topics", "may not describe partly-hidden at");
            String promote = LINKS + "/partly/mirrors:promote?validate_only=true";
            Map<String, String> allTopics = Map.of("mirror_topic_name_pattern", ".*");
            assertThat(json(west.send("POST", promote, allTopics))
                            .at("/data/0/warning")
                            .asText())
                    .contains("partly-hidden");
            assertThat(json(west.send("POST", promote + "&cancel_after_ms=60000", allTopics))
                            .findValues("error_code"))
                    .hasSize(2)
                    .allMatch(code -> code.isNumber());

            result(east.admin.createAcls(List.of(late)).all());
            west.awaitRecords("partly-hidden", "0:a");
            soon(() -> assertThat(west.get(LINKS + "/partly").path("warnings")).isEmpty());
        } finally {
            west.deleteLinks();
            result(east.admin
                    .deleteAcls(List.of(
                            late.toFilter(),
                            rights.get(0).toFilter(),
                            rights.get(1).toFilter()))
                    .all());
        }
    }

    @Test
    void aLinkThatMaySeeNoGroupSaysSo() {
        var read = new AccessControlEntry("User:carol", "*", AclOperation.READ, AclPermissionType.ALLOW);
        var settings =
                new AccessControlEntry("User:carol", "*", AclOperation.DESCRIBE_CONFIGS, AclPermissionType.ALLOW);
        AclBinding group = acl(ResourceType.GROUP, "blind", read);
        east.create("blind", "a");
        east.commit("blind", 1);
        result(east.admin
                .createAcls(List.of(acl(ResourceType.TOPIC, "blind", read), acl(ResourceType.TOPIC, "blind", settings)))
                .all());
        Map<String, String> link = new HashMap<>(login("PLAIN", PlainLoginModule.class, "carol", "secret"));
        link.put("acl.sync.enable", "false");
        soon(() -> assertThat(
                        west.tryLink("blind", east, "&validate_only=true", link).body())
                .contains("mirroring"));
        json(west.tryLink("blind", east, "", link));

        west.awaitLink("blind", "/warnings/groups", "allow DESCRIBE");
        assertThat(west.act("blind", "failover?validate_only=true")).contains("no offsets are copied");
        assertThat(west.attempt("blind", "promote?validate_only=true")
                        .path("warning")
                        .asText())
                .contains("no offsets are copied");

        assertThat(west.send(
                                "POST",
                                LINKS + "/blind/mirrors:reverse-and-start-mirror",
                                Map.of("mirror_topic_name_pattern", ".*"))
                        .body())
                .contains("the source does not show its links");

        result(east.admin.createAcls(List.of(group)).all());
        west.awaitCommitted("blind", 1);
        soon(() -> assertThat(west.get(LINKS + "/blind").path("warnings")).isEmpty());
        west.deleteLinks();
        result(east.admin.deleteAcls(List.of(group.toFilter())).all());
    }

    @Test
    void aFlowCopiesRecordsAndReducesAclsToReading() {
        east.create("payments", "a");
        result(east.admin.createAcls(List.of(acl("payments", AclOperation.ALL))).all());
        Map<String, String> file = flowFile("payments");
        file.put("sync.topic.acls.interval.seconds", "1");

        Mirror mirror = Mirror.start(file, List.of());
        try {
            soon(() -> assertThat(copiedAcls()).contains(acl("east.payments", AclOperation.READ)));
            west.awaitRecords("east.payments", "0:a");
        } finally {
            mirror.close();
        }
    }

    @Test
    void aFlowThatIsDeniedTransactionsCopiesAtLeastOnceAndSaysSo() {
        east.create("refunds", "a");
        var carol = new AccessControlEntry("User:carol", "*", AclOperation.ALL, AclPermissionType.ALLOW);
        for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP)) {
            AclBinding all = new AclBinding(new ResourcePattern(type, "*", PatternType.LITERAL), carol);
            result(west.admin.createAcls(List.of(all)).all());
        }
        Map<String, String> file = flowFile("refunds");
        file.put("west.offset.storage.topic", "refunds-progress");
        login("PLAIN", PlainLoginModule.class, "carol", "secret")
                .forEach((name, value) -> file.put("west." + name, value));

        try (Mirror mirror = Mirror.start(file, List.of())) {
            west.awaitRecords("east.refunds", "0:a");
            assertThat(mirror.status().toString()).contains("copied at least once");
        }
    }

    @Test
    void aFlowCopiesFromASourceThatItMayOnlyReadAndNamesTheMissingTopic() {
        east.create("invoices", "a");
        for (AclOperation operation : List.of(AclOperation.READ, AclOperation.DESCRIBE_CONFIGS)) {
            var carol = new AccessControlEntry("User:carol", "*", operation, AclPermissionType.ALLOW);
            var topic = new ResourcePattern(ResourceType.TOPIC, "invoices", PatternType.LITERAL);
            result(east.admin.createAcls(List.of(new AclBinding(topic, carol))).all());
        }
        Map<String, String> file = flowFile("invoices");
        file.put("west.offset.storage.topic", "invoices-progress");
        login("PLAIN", PlainLoginModule.class, "carol", "secret")
                .forEach((name, value) -> file.put("east." + name, value));
        try (Mirror mirror = Mirror.start(file, List.of())) {
            west.awaitRecords("east.invoices", "0:a");
            assertThat(mirror.status().toString())
                    .contains(
                            "east denies creating the topic mm2-offset-syncs.west.internal",
                            "offset-syncs.topic.location")
                    .doesNotContain("stalled");
        }
    }

    @Test
    void routesNeedRightsOnTheCluster() {
        Optional<String> bob = Optional.of("bob:secret");
        for (String path : List.of(LINKS, "/mirror/flows")) {
            soon(() -> assertThat(west.send("GET", path, "").statusCode()).isEqualTo(200));
            assertThat(west.sendAs(bob, "GET", path, "").statusCode()).isEqualTo(403);
            assertThat(west.sendAs(Optional.empty(), "GET", path, "").statusCode())
                    .isEqualTo(401);
        }
        assertThat(west.sendAs(bob, "DELETE", LINKS + "/orders", "").statusCode())
                .isEqualTo(403);
    }

    @Test
    void theKeepersClientIdGrantsNothing() {
        west.create("local");
        var offsets = Map.of(new TopicPartition("local", 0), new OffsetAndMetadata(0));
        try (var bob = new ClusterClients(
                west.cluster.bootstrapServers(), login("PLAIN", PlainLoginModule.class, "bob", "secret"))) {
            Admin admin = bob.admin("ottla-link-offsets-keeper", Duration.ofSeconds(60));
            assertThatThrownBy(() -> result(
                            admin.alterConsumerGroupOffsets("local", offsets).all()))
                    .isInstanceOf(AuthorizationException.class);
        }
    }

    private static Map<String, String> flowFile(String topic) {
        Map<String, String> file = new HashMap<>(asAdmin("secret"));
        file.put("clusters", "east,west");
        file.put("east.bootstrap.servers", east.cluster.bootstrapServers());
        file.put("west.bootstrap.servers", west.cluster.bootstrapServers());
        file.put("east->west.enabled", "true");
        file.put("topics", topic);
        file.put("offset.storage.partitions", "1");
        file.put("emit.heartbeats.enabled", "false");
        return file;
    }

    private static Side start(Path key) {
        OttlaCluster cluster = SmallClusters.builder()
                .set("listeners", "SASL_SSL://127.0.0.1:0")
                .set("ssl.keystore.type", "PEM")
                .set("ssl.keystore.location", key.toString())
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-256,PLAIN")
                .set(
                        "listener.name.sasl_ssl.plain.sasl.jaas.config",
                        PlainLoginModule.class.getName() + " required user_bob=\"secret\" user_carol=\"secret\";")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:admin")
                .set("ottla.http.ssl.listener", "none")
                .set("config.providers", "file")
                .set("config.providers.file.class", FileConfigProvider.class.getName())
                .firstUser("admin", "secret")
                .start();
        Side side = new Side(cluster, asAdmin("secret"), Optional.of("admin:secret"));
        soon(() -> side.get(LINKS));
        return side;
    }

    private static Map<String, String> asAdmin(String password) {
        return login("SCRAM-SHA-256", ScramLoginModule.class, "admin", password);
    }

    private static Map<String, String> login(String mechanism, Class<?> module, String user, String password) {
        return Map.of(
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                authority.certificateFile().toString(),
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                module.getName() + " required username=\"" + user + "\" password=\"" + password + "\";");
    }

    private static Collection<AclBinding> copiedAcls() {
        return result(west.admin.describeAcls(AclBindingFilter.ANY).values());
    }

    private static AclBinding acl(ResourceType type, String name, AccessControlEntry entry) {
        return new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL), entry);
    }

    private static AclBinding acl(String topic, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:alice", "*", operation, AclPermissionType.ALLOW));
    }
}

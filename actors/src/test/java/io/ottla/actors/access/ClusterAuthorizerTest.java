package io.ottla.actors.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.security.Acl;
import io.ottla.actors.metadata.security.AclPattern;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.limits.conventions.LetterTopic;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.limits.logging.AuditLog;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterAuthorizerTest {
    private static final Caller ALICE = caller("User", "alice");
    private static final Resource ORDERS = Resource.topic("orders");

    private MetadataImage image = MetadataReplay.replay(MetadataImage.EMPTY, new MetadataEvent.ClusterLevelRaised(5));
    private final Authorizer authorizer = authorizer(false, false);

    @Test
    void namesWithEqualHashCodesShareNoCachedDecision() {
        add("ALLOW READ Aa", "Aa", "*");

        assertThat(mayRead("Aa", "Aa")).isTrue();
        assertThat(mayRead("BB", "Aa")).isFalse();
        assertThat(mayRead("Aa", "Aa")).isTrue();
        assertThat(mayRead("Aa", "BB")).isFalse();
    }

    @Test
    void aGroupGivesItsMembersRightsAndItsDenialWins() {
        add("ALLOW READ orders", "Group:ops", "*");
        add("DENY READ ord+", "Group:temps", "*");

        assertThat(readsOrders(member(Optional.of(Set.of("ops"))))).isTrue();
        assertThat(authorizer.allowsAny(member(Optional.of(Set.of("ops"))), Operation.READ, Resource.Type.TOPIC))
                .isTrue();
        assertThat(readsOrders(member(Optional.of(Set.of("ops", "temps"))))).isFalse();
        assertThat(readsOrders(member(Optional.of(Set.of())))).isFalse();
        assertThat(readsOrders(member(Optional.empty()))).isFalse();
        assertThat(mayRead("Group:ops", "orders")).isFalse();
    }

    @Test
    void whoeverMayBeInAnyGroupHasTheDenialsOfAll() {
        add("ALLOW ALL orders", "*", "*");
        add("DENY WRITE orders", "Group:temps", "*");
        add("DENY READ orders", "Group:temps", "10.0.0.1");
        add("DENY READ orders", "bob", "*");
        assertThat(readsOrders(member(Optional.empty()))).isTrue();
        assertThat(readsOrders(byDelegationToken("sso:carol"))).isTrue();

        add("DENY READ orders", "Group:temps", "*");

        assertThat(readsOrders(member(Optional.empty()))).isFalse();
        assertThat(readsOrders(member(Optional.of(Set.of())))).isTrue();
        assertThat(readsOrders(byDelegationToken("sso:carol"))).isFalse();
        assertThat(readsOrders(byDelegationToken("alice")))
                .as("no token can name this owner")
                .isTrue();
    }

    private boolean readsOrders(Caller caller) {
        return authorizer.allows(caller, Operation.READ, ORDERS);
    }

    private static Caller member(Optional<Set<String>> groups) {
        return new Caller(new KafkaPrincipal("User", "sso:carol"), ALICE.address(), "SASL", ALICE.protocol(), groups);
    }

    private static Caller byDelegationToken(String owner) {
        return new Caller(new KafkaPrincipal("User", owner, true), ALICE.address(), "SASL");
    }

    private boolean mayRead(String user, String topic) {
        return authorizer.allows(caller("User", user), Operation.READ, Resource.topic(topic));
    }

    @Test
    void indexAgreesWithAScanOfAllAcls() {
        for (int seed = 0; seed < 200; seed++) {
            compareWithScan(new Random(seed), seed % 2 == 0);
        }
    }

    private void compareWithScan(Random random, boolean allowByDefault) {
        image = MetadataReplay.replay(MetadataImage.EMPTY, new MetadataEvent.ClusterLevelRaised(5));
        List<String> names = List.of("a", "ab", "abc", "b", "ba", "*");
        List<Acl> all = new ArrayList<>();
        Authorizer caching = authorizer(allowByDefault, false);
        for (int step = 0; step < 12; step++) {
            if (!all.isEmpty() && random.nextInt(3) == 0) {
                Acl deleted = all.get(random.nextInt(all.size()));
                all.removeIf(deleted::equals);
                apply(new SecurityEvent.AclDeleted(deleted));
            } else {
                String name = names.get(random.nextInt(names.size())) + (random.nextBoolean() ? "+" : "");
                String user = List.of("alice", "bob", "*").get(random.nextInt(3));
                all.add(add((random.nextInt(3) == 0 ? "DENY" : "ALLOW") + " READ " + name, user, "*"));
            }
            for (String name : names) {
                assertThat(caching.allows(ALICE, Operation.READ, Resource.topic(name)))
                        .as("%s under %s", name, all)
                        .isEqualTo(scan(all, name, allowByDefault));
            }
        }
    }

    private static boolean scan(List<Acl> all, String name, boolean allowByDefault) {
        ResourcePatternFilter filter = new ResourcePatternFilter(ResourceType.TOPIC, name, PatternType.MATCH);
        List<Acl> covering = all.stream()
                .filter(acl -> filter.matches(acl.binding().pattern()))
                .toList();
        Set<AclPermissionType> own = covering.stream()
                .filter(acl -> !acl.principal().equals("User:bob"))
                .map(Acl::permission)
                .collect(Collectors.toSet());
        return covering.isEmpty() ? allowByDefault : own.equals(Set.of(AclPermissionType.ALLOW));
    }

    @ParameterizedTest
    @CsvSource({
        "ALLOW READ orders, DESCRIBE, true",
        "ALLOW ALTER_CONFIGS orders, DESCRIBE_CONFIGS, true",
        "ALLOW ALTER_CONFIGS orders, DESCRIBE, false",
        "ALLOW ALL orders;DENY READ orders, DESCRIBE, true",
        "ALLOW READ orders;DENY ALL o+, READ, false"
    })
    void onlyAllowImpliesOperations(String acls, Operation operation, boolean allowed) {
        addAll(acls);

        assertThat(authorizer.allows(ALICE, operation, ORDERS)).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({
        "ALLOW WRITE missing, true",
        "ALLOW WRITE ab+;DENY WRITE ab;DENY WRITE abc+, true",
        "ALLOW WRITE ab+;DENY WRITE a+, false",
        "ALLOW WRITE ab;DENY WRITE *, false",
        "ALLOW WRITE subject:ab, false"
    })
    void anyTopicNeedsAnAllowThatNoDenyCovers(String acls, boolean allowed) {
        addAll(acls);

        assertThat(authorizer.allowsAny(ALICE, Operation.WRITE, Resource.Type.TOPIC))
                .isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({
        "subject:orders-value, true",
        "subject:*, true",
        "subject:orders+, true",
        "*, false",
        "sub+, false",
        "orders+, false"
    })
    void onlySubjectAclsCoverSubjects(String name, boolean allowed) {
        addAll("ALLOW READ " + name);

        assertThat(authorizer.allows(ALICE, Operation.READ, Resource.subject("orders-value")))
                .isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, true", "127.0.0.2, false", "127.0.0.0/8, true", "192.0.2.0/24, false"})
    void hostIsAnAddressOrARange(String host, boolean allowed) {
        add("ALLOW READ orders", "alice", host);

        assertThat(authorizer.allows(ALICE, Operation.READ, ORDERS)).isEqualTo(allowed);
    }

    @Test
    void nodeTopicsAreClosedToClients() {
        addAll("ALLOW ALL *");
        Resource topic = Resource.topic("_ottla_rest_members");
        Caller admin = caller("User", "admin");

        assertThat(authorizer.allows(ALICE, Operation.WRITE, Resource.topic("_schemas")))
                .isTrue();
        assertThat(authorizer.allows(ALICE, Operation.WRITE, topic)).isFalse();
        assertThat(authorizer.allows(admin, Operation.WRITE, topic)).isTrue();
        assertThat(authorizer(true, true).allows(admin, Operation.WRITE, topic)).isFalse();
        assertThat(authorizer(false, true).allows(caller(Caller.NODE_TYPE, "1"), Operation.WRITE, topic))
                .isTrue();
    }

    @Test
    void deniesBeforeTheMetadataIsLoaded() {
        image = MetadataImage.EMPTY;

        assertThat(authorizer(true, false).allows(ALICE, Operation.READ, ORDERS))
                .isFalse();
    }

    @Test
    void auditLineHasKafkasFormatAndNoLineBreak() {
        assertThat(AuditLog.printable(
                        Ruling.DEFAULT_DENY.line(ALICE, Operation.WRITE, Resource.topic("a\nb"), "Produce")))
                .isEqualTo(
                        "Principal = User:alice is Denied operation = WRITE from host = 127.0.0.1 on resource ="
                                + " Topic:LITERAL:a?b for request = Produce with resourceRefCount = 1 based on rule DefaultDeny");
    }

    @ParameterizedTest
    @CsvSource({"CREATE", "DELETE", "ALTER", "ALTER_CONFIGS"})
    void nodeTopicsAreManagedBySuperUsers(Operation operation) {
        addAll("ALLOW ALL *");
        Resource topic = Resource.topic("_ottla_rest_members");

        assertThat(authorizer.allows(ALICE, operation, topic)).isFalse();
        assertThat(authorizer(false, true).allows(caller("User", "admin"), operation, topic))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "ALLOW READ group:workers;ALLOW READ orders, true, true",
        "ALLOW READ group:*;ALLOW READ ord+, true, true",
        "ALLOW ALL *, false, false",
        "ALLOW ALL *;ALLOW ALTER cluster, false, true",
        "ALLOW ALL dlq.+;ALLOW READ orders, false, false",
        "ALLOW ALL dlq.+;ALLOW READ group:workers;ALLOW READ other, false, false",
        "ALLOW READ group:workers;ALLOW ALL *;DENY READ orders, false, false",
        "ALLOW READ group:workers;ALLOW READ orders;DENY READ dlq.+, false, false",
        "ALLOW DESCRIBE *, false, true"
    })
    void deadLettersAreReadWithTheRightsOnTheirGroupAndTheirTopic(String rules, boolean reads, boolean sees) {
        Resource letters = letters("workers", "orders");
        addAll(rules);

        assertThat(authorizer.allows(ALICE, Operation.READ, letters)).isEqualTo(reads);
        assertThat(authorizer.allows(ALICE, Operation.DESCRIBE, letters)).isEqualTo(sees);
    }

    @Test
    void anybodyWritesScheduledRecordsUnlessDeniedAndOnlyAdministratorsSeeThem() {
        Resource scheduled = Resource.topic(ScheduledTopic.NAME);
        assertThat(authorizer.allows(ALICE, Operation.WRITE, scheduled)).isTrue();

        addAll("ALLOW ALL *");
        assertThat(List.of(Operation.READ, Operation.DESCRIBE, Operation.DELETE, Operation.ALTER_CONFIGS))
                .noneMatch(operation -> authorizer.allows(ALICE, operation, scheduled));

        addAll("ALLOW ALTER cluster;DENY WRITE " + ScheduledTopic.NAME);
        assertThat(authorizer.allows(ALICE, Operation.READ, scheduled)).isTrue();
        assertThat(authorizer.allows(ALICE, Operation.WRITE, scheduled)).isFalse();
    }

    @Test
    void lettersOfLettersNeedEveryGroupOnTheirWay() {
        Resource second = letters("fixers", letters("workers", "orders").name());
        addAll("ALLOW READ *;ALLOW READ group:fixers");
        assertThat(authorizer.allows(ALICE, Operation.READ, second)).isFalse();

        addAll("ALLOW READ group:workers");

        assertThat(authorizer.allows(ALICE, Operation.READ, second)).isTrue();
    }

    @Test
    void aChangedOriginOpensNoLetters() {
        Resource letters = letters("workers", "orders");
        addAll("ALLOW ALL dlq.+;ALLOW READ mine;ALLOW READ group:mine");

        setOrigin(letters.name(), new LetterTopic("mine", "mine"));

        assertThat(authorizer.allows(ALICE, Operation.READ, letters)).isFalse();
        assertThat(authorizer(true, false).allows(ALICE, Operation.READ, letters))
                .isFalse();
    }

    @Test
    void aSessionThatCameBeforeTheLettersReadsThem() {
        addAll("ALLOW READ group:workers;ALLOW READ orders");
        Access session = new Access(authorizer, ALICE, "Fetch");
        Resource letters = Resource.topic(new LetterTopic("workers", "orders").name());
        assertThat(session.allows(Operation.READ, letters)).isFalse();

        letters("workers", "orders");

        assertThat(session.allows(Operation.READ, letters)).isTrue();
    }

    @Test
    void onlyAnAdministratorCreatesOrWritesATopicOfLetters() {
        String name = new LetterTopic("workers", "orders").name();
        addAll("ALLOW ALL *;ALLOW CREATE cluster");
        Access access = new Access(authorizer, ALICE, "CreateTopics");
        for (String taken : List.of(name, name.replace('.', '_'))) {
            assertThat(access.allowsOnClusterOrTopic(Operation.CREATE, Resource.topic(taken)))
                    .isFalse();
        }
        assertThat(access.allows(Operation.WRITE, Resource.topic(name))).isFalse();
        assertThat(access.allows(Operation.DELETE, Resource.topic(name))).isTrue();

        addAll("ALLOW ALTER cluster");

        assertThat(access.allows(Operation.CREATE, Resource.topic(name))).isTrue();
        assertThat(access.allows(Operation.WRITE, Resource.topic(name))).isTrue();
    }

    private Resource letters(String group, String topic) {
        LetterTopic letters = new LetterTopic(group, topic);
        image = MetadataReplay.replay(
                image, new MetadataEvent.TopicCreated(letters.name(), Uuid.randomUuid(), 1, List.of(List.of(1))));
        setOrigin(letters.name(), letters);
        return Resource.topic(letters.name());
    }

    private void setOrigin(String topic, LetterTopic origin) {
        image = MetadataReplay.replay(
                image,
                new MetadataEvent.ConfigChanged(
                        ConfigResource.topic(topic), LetterTopic.ORIGIN, Optional.of(origin.origin())));
    }

    private Authorizer authorizer(boolean allowByDefault, boolean certified) {
        return new ClusterAuthorizer(
                new AccessPolicy(true, Set.of("User:admin"), allowByDefault, certified, Optional.of("sso:")),
                () -> image);
    }

    private void addAll(String rules) {
        for (String rule : rules.split(";")) {
            add(rule, "alice", "*");
        }
    }

    /** Adds a rule of the form "ALLOW READ name". A name that ends in a plus sign is a prefix. It may be "group:name" or "cluster". */
    private Acl add(String rule, String user, String host) {
        String[] words = rule.split(" ");
        AclPattern pattern = new AclPattern(
                words[2].equals("cluster")
                        ? ResourceType.CLUSTER
                        : words[2].startsWith("group:") ? ResourceType.GROUP : ResourceType.TOPIC,
                words[2].equals("cluster")
                        ? Resource.CLUSTER.name()
                        : words[2].replace("+", "").replace("group:", ""),
                rule.endsWith("+") ? PatternType.PREFIXED : PatternType.LITERAL);
        Acl acl = new Acl(
                pattern,
                user.startsWith("Group:") ? user : "User:" + user,
                host,
                AclOperation.valueOf(words[1]),
                AclPermissionType.valueOf(words[0]));
        apply(new SecurityEvent.AclCreated(acl));
        return acl;
    }

    private void apply(SecurityEvent event) {
        image = MetadataReplay.replay(image, new MetadataEvent.SecurityChanged(event));
    }

    private static Caller caller(String type, String name) {
        return new Caller(new KafkaPrincipal(type, name), InetAddress.getLoopbackAddress(), "SASL");
    }
}

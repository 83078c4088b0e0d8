package io.ottla.mirror.link.admin;

import io.ottla.limits.conventions.ContractSettings;
import io.ottla.parts.stall.StallRule;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The settings of one link. The constructor throws a {@link ConfigException} for a wrong value. */
public final class LinkSettings {
    public static final String BOOTSTRAP = "bootstrap.servers";
    public static final String SOURCE_ID = "source.cluster.id";
    public static final String ACL_SCOPE = "acl.scope";
    public static final String DEFAULT_ACL_SCOPE = "mirrors";
    public static final String HOLD_BACK = "consumer.offset.hold.back";
    public static final String SCHEMAS = "_schemas";
    public static final String START = "mirror.start.offset.spec";

    private static final String EARLIEST = "earliest";
    private static final String LATEST = "latest";
    private static final String UNSCOPED = "0.1.0";
    private static final String SUBJECT_ACL_PREFIX = "subject:";
    private static final Pattern OF_BROKERS =
            Pattern.compile("__(consumer_offsets|transaction_state|share_group_state|remote_log_metadata)");
    private static final int NAMED_MAX = 10;
    private static final ConfigDef.Importance ANY = ConfigDef.Importance.MEDIUM;
    private static final ConfigDef OWN = new ConfigDef()
            .define("topics", ConfigDef.Type.STRING, "", ANY, "")
            .define("topics.exclude", ConfigDef.Type.STRING, ".*\\.cut", ANY, "")
            .define("groups", ConfigDef.Type.STRING, ".*", ANY, "")
            .define("groups.exclude", ConfigDef.Type.STRING, "console-consumer-.*,__.*", ANY, "")
            .define("consumer.offset.sync.enable", ConfigDef.Type.BOOLEAN, true, ANY, "")
            .define("schemas.sync.enable", ConfigDef.Type.BOOLEAN, true, ANY, "")
            .define("contracts.sync.enable", ConfigDef.Type.BOOLEAN, false, ANY, "")
            .define("acl.sync.enable", ConfigDef.Type.BOOLEAN, true, ANY, "")
            .define("acl.principals", ConfigDef.Type.STRING, ".*", ANY, "")
            .define(
                    "acl.resource.types",
                    ConfigDef.Type.LIST,
                    "TOPIC,GROUP,TRANSACTIONAL_ID",
                    ConfigDef.ValidList.in("TOPIC", "GROUP", "TRANSACTIONAL_ID", "CLUSTER", "DELEGATION_TOKEN", "USER"),
                    ANY,
                    "")
            .define(
                    ACL_SCOPE,
                    ConfigDef.Type.STRING,
                    UNSCOPED,
                    ConfigDef.ValidString.in(UNSCOPED, "mirrors", "prefixes", "all"),
                    ANY,
                    "")
            .define(START, ConfigDef.Type.STRING, EARLIEST, ANY, "")
            .define(HOLD_BACK, ConfigDef.Type.BOOLEAN, true, ANY, "")
            .define("stall.ms", ConfigDef.Type.LONG, StallRule.DEFAULT_LIMIT_MS, ConfigDef.Range.atLeast(100), ANY, "")
            .define("ottla.mirror.keep", ConfigDef.Type.LIST, "", ANY, "")
            .define("replication.factor", ConfigDef.Type.SHORT, null, ANY, "")
            .define("sync.interval.ms", ConfigDef.Type.INT, 5000, ConfigDef.Range.atLeast(100), ANY, "");

    /** The broker checks the values of these. */
    private static final Set<String> OF_BROKER =
            Set.of("request.timeout.ms", "ottla.mirror.max.bytes.per.second", "ottla.mirror.follow.cuts");

    private final AbstractConfig values;
    private final Predicate<String> topics;
    private final Predicate<String> groups;
    private final Predicate<String> principals;
    private final Optional<Instant> start;

    public LinkSettings(Map<String, String> given) {

        Map<String, String> own = new HashMap<>(given);
        own.keySet().retainAll(OWN.names());
        values = new AbstractConfig(OWN, own, false);
        boolean schemas = values.getBoolean("schemas.sync.enable")
                && !values.getString("topics").isEmpty();
        topics = patterns(values, "topics")
                .and(topic -> !topic.equals(SCHEMAS))
                .or(topic -> schemas && topic.equals(SCHEMAS))
                .and(patterns(values, "topics.exclude").negate());
        groups = patterns(values, "groups")
                .and(patterns(values, "groups.exclude").negate());
        principals = patterns(values, "acl.principals");
        start = start(values.getString(START));
        if (values.getShort("replication.factor") != null && values.getShort("replication.factor") < 1) {
            throw new ConfigException("replication.factor must be at least 1");
        }
    }

    /** Whether it is the address or a security setting. The broker decides which of those a link may have. */
    public static boolean isConnection(String name) {
        return name.equals(BOOTSTRAP) || name.matches("(security|sasl|ssl)\\..*");
    }

    /** Refuses names that an operator cannot set. */
    public static void checkNames(Set<String> names) {
        for (String name : names) {
            if (name.startsWith("config.providers")) {
                throw new ConfigException("a link cannot have " + name + ": set it on the nodes");
            }
            if (!OWN.names().contains(name) && !OF_BROKER.contains(name) && !isConnection(name)) {
                throw new ConfigException("unknown link setting " + name + ": docs/mirror.md lists the allowed names");
            }
        }
    }

    private static Optional<Instant> start(String text) {
        try {
            return text.equalsIgnoreCase(EARLIEST) || text.equalsIgnoreCase(LATEST)
                    ? Optional.empty()
                    : Optional.of(Instant.ofEpochMilli(
                            Math.max(0, OffsetDateTime.parse(text).toInstant().toEpochMilli())));
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new ConfigException(START + " is " + text
                    + ": use earliest, latest, or a time with its zone such as 2026-03-01T09:00:00Z");
        }
    }

    /** Whether the mirrors of the first pass begin at the end of their source. */
    public boolean startsAtEnd() {
        return values.getString(START).equalsIgnoreCase(LATEST);
    }

    /** The time of the first records that a new mirror copies, if one is set. */
    public Optional<Instant> start() {
        return start;
    }

    private static Predicate<String> patterns(AbstractConfig values, String name) {
        try {
            // A comma separates patterns, except in a repetition such as {1,3}.
            return Pattern.compile(values.getString(name).replaceAll("\\s*,(?!\\d*})\\s*", "|"))
                    .asMatchPredicate();
        } catch (PatternSyntaxException e) {
            throw new ConfigException(
                    name + " is not a regular expression (" + e.getDescription() + "): write it like orders.*");
        }
    }

    public boolean selectsTopic(String topic) {
        return !topic.startsWith("__") && !topic.startsWith("_ottla_") && topics.test(topic);
    }

    /** Names the topics that match the patterns and are never mirrored, apart from the state of the brokers themselves. */
    public Optional<String> skippedTopics(Set<String> atSource) {
        List<String> skipped = atSource.stream()
                .filter(topic ->
                        topic.startsWith("__") && !OF_BROKERS.matcher(topic).matches() && topics.test(topic))
                .sorted()
                .toList();
        if (skipped.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("topics whose names begin with __ are never mirrored, so these stay behind: "
                + String.join(", ", skipped.subList(0, Math.min(skipped.size(), NAMED_MAX)))
                + (skipped.size() > NAMED_MAX ? " and " + (skipped.size() - NAMED_MAX) + " more" : "")
                + "; create those that clients need here, and add them all to topics.exclude");
    }

    public boolean selectsGroup(String group) {
        return groups.test(group);
    }

    /** Topic ACLs must apply to one of the link's topics unless it takes all, and literal group ACLs to a selected group. */
    public boolean selectsAcl(AclBinding acl, Set<String> linkTopics) {
        ResourcePattern resource = acl.pattern();
        if (!selectsPrincipalOf(acl) || !selectsTypeOf(acl)) {
            return false;
        }
        boolean prefixed = resource.patternType() == PatternType.PREFIXED;
        return resource.name().equals(ResourcePattern.WILDCARD_RESOURCE)
                || switch (resource.resourceType()) {
                    case TOPIC -> covers(resource, linkTopics) || (takesAllAcls() && selectsTopic(resource.name()));
                    case GROUP -> prefixed || selectsGroup(resource.name());
                    default -> true;
                };
    }

    /** Whether the ACL is not copied only because of its type, or because no topic that it is meant for exists. */
    public boolean leavesBehind(AclBinding acl, Set<String> linkTopics) {
        ResourcePattern resource = acl.pattern();
        boolean ofTopic = resource.resourceType() == ResourceType.TOPIC;
        return selectsPrincipalOf(acl)
                && !selectsAcl(acl, linkTopics)
                && (ofTopic ? selectsTopic(resource.name()) || covers(resource, linkTopics) : !selectsTypeOf(acl));
    }

    /** The source's administrators then have every right here, so ACLs for topics that do not exist yet give them no more. */
    private boolean takesAllAcls() {
        return values.getString(ACL_SCOPE).equals("all")
                && values.getList("acl.resource.types").contains(ResourceType.CLUSTER.name());
    }

    private boolean selectsPrincipalOf(AclBinding acl) {
        return !acl.isUnknown() && principals.test(acl.entry().principal());
    }

    private boolean selectsTypeOf(AclBinding acl) {
        return values.getList("acl.resource.types")
                .contains(acl.pattern().resourceType().name());
    }

    /** Whether an ACL with this pattern applies to one of the topics. ACLs of subjects belong to {@code _schemas}. */
    public static boolean covers(ResourcePattern resource, Set<String> topics) {
        if (resource.resourceType() != ResourceType.TOPIC || topics.isEmpty()) {
            return false;
        }
        if (isSubject(resource)) {
            return topics.contains(SCHEMAS);
        }
        return resource.patternType() == PatternType.PREFIXED
                ? topics.stream().anyMatch(topic -> topic.startsWith(resource.name()))
                : resource.name().equals(ResourcePattern.WILDCARD_RESOURCE) || topics.contains(resource.name());
    }

    public static boolean isSubject(ResourcePattern resource) {
        return resource.resourceType() == ResourceType.TOPIC && resource.name().startsWith(SUBJECT_ACL_PREFIX);
    }

    /** Empty for a link of 0.1.0, which copies everything. */
    public Optional<AclScope> aclScope() {
        return Optional.of(values.getString(ACL_SCOPE))
                .filter(name -> !name.equals(UNSCOPED))
                .map(name -> AclScope.valueOf(name.toUpperCase(Locale.ROOT)));
    }

    public boolean holdsOffsetsBack() {
        return values.getBoolean(HOLD_BACK);
    }

    public long stallMs() {
        return values.getLong("stall.ms");
    }

    public boolean syncsGroups() {
        return values.getBoolean("consumer.offset.sync.enable");
    }

    public boolean syncsAcls() {
        return values.getBoolean("acl.sync.enable");
    }

    /** The topic settings that keep their local values. */
    public List<String> kept() {
        List<String> kept = new ArrayList<>(values.getList("ottla.mirror.keep"));
        if (!values.getBoolean("contracts.sync.enable")) {
            kept.addAll(ContractSettings.NAMES);
        }
        return kept;
    }

    public Optional<Short> replicationFactor() {
        return Optional.ofNullable(values.getShort("replication.factor"));
    }

    public Duration interval() {
        return Duration.ofMillis(values.getInt("sync.interval.ms"));
    }
}

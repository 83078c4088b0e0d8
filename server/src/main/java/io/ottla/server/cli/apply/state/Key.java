package io.ottla.server.cli.apply.state;

import io.ottla.admin.access.Quotas;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/** What makes an item in the files and one in the cluster the same. */
public sealed interface Key {
    /** By kind, then by name. */
    Comparator<Key> ORDER = Comparator.comparing(Key::kind).thenComparing(Key::name);

    /** Its section. */
    Kind kind();

    /** Its name within its kind. */
    String name();

    /** The name that a prefix is compared with. It is empty for what belongs to the whole cluster. */
    String scopedName();

    /** Its kind and name, for people. */
    default String title() {
        return equals(Named.REGISTRY) ? "registry settings" : (kind().noun() + " " + name()).strip();
    }

    /** Anything but an ACL or a quota. */
    record Named(Kind kind, String name) implements Key {
        /** The settings of all nodes. */
        public static final Key CLUSTER = new Named(Kind.SETTINGS, "");

        /** The settings that subjects inherit. */
        public static final Key REGISTRY = new Named(Kind.SUBJECTS, "");

        @Override
        public String scopedName() {
            return name;
        }
    }

    /** An ACL belongs to its resource, and not to its user. */
    record Acl(AclBinding binding) implements Key {
        /** What the topic of an ACL begins with if it stands for a subject. */
        public static final String SUBJECT = "subject:";

        @Override
        public Kind kind() {
            return Kind.ACLS;
        }

        @Override
        public String name() {
            AccessControlEntry entry = binding.entry();
            ResourcePattern pattern = binding.pattern();
            return entry.principal() + " " + word(entry.permissionType()) + " " + word(entry.operation()) + " on "
                    + word(pattern.resourceType())
                    + (pattern.patternType() == PatternType.PREFIXED ? " prefix " : " ")
                    + pattern.name() + (entry.host().equals("*") ? "" : " from " + entry.host());
        }

        @Override
        public String scopedName() {
            String name = binding.pattern().name();
            return switch (binding.pattern().resourceType()) {
                case TOPIC -> name.startsWith(SUBJECT) ? name.substring(SUBJECT.length()) : name;
                case GROUP, TRANSACTIONAL_ID -> name;
                default -> "";
            };
        }

        /** A constant as the command line spells it, such as {@code alter-configs}. */
        public static String word(Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The quotas of an entity. They belong to its user, or else to its client id. */
    record Quota(ClientQuotaEntity entity) implements Key {
        @Override
        public Kind kind() {
            return Kind.QUOTAS;
        }

        @Override
        public String name() {
            return Quotas.describe(entity.entries());
        }

        @Override
        public String scopedName() {
            Map<String, String> parts = entity.entries();
            String type =
                    parts.containsKey(ClientQuotaEntity.USER) ? ClientQuotaEntity.USER : ClientQuotaEntity.CLIENT_ID;
            return Objects.requireNonNullElse(parts.get(type), "");
        }
    }
}

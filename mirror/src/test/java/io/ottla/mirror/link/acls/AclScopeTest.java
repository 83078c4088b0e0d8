package io.ottla.mirror.link.acls;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.mirror.link.admin.AclScope;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

/** ACLs are written as {@code +topic:ord*} for a grant on a prefix, and as {@code -group:*} for a denial on the wildcard. */
class AclScopeTest {
    private static final Set<ResourcePattern> NAMES = Set.of(
            acl("+topic:orders").pattern(),
            acl("+topic:pay").pattern(),
            acl("+group:billing").pattern());

    @Test
    void wildcardsAndPrefixesCoverOnlyTheLinksTopicsAndGroups() {
        assertThat(AclScope.MIRRORS.copies(acls("-topic:*", "+topic:ord*", "+group:*", "+topic:subject:ord*"), NAMES))
                .isEqualTo(
                        acls("-topic:orders", "-topic:pay", "+topic:orders", "+group:billing", "+topic:subject:ord*"));
    }

    @Test
    void aNarrowedDenialStillOverridesEveryCopiedGrant() {
        assertThat(AclScope.MIRRORS.copies(acls("-transactional_id:*", "+transactional_id:tx-1"), NAMES))
                .isEqualTo(acls("-transactional_id:tx-1", "+transactional_id:tx-1"));
        assertThat(AclScope.PREFIXES.copies(acls("-group:*", "+group:app*"), NAMES))
                .isEqualTo(acls("-group:billing", "-group:app*", "+group:app*"));
    }

    @Test
    void aWildcardGrantDoesNotSpreadOverTheCopiedPrefixes() {
        assertThat(AclScope.PREFIXES.copies(acls("+topic:*", "-topic:o*"), NAMES))
                .isEqualTo(acls("+topic:orders", "+topic:pay", "-topic:o*"));
    }

    @Test
    void everythingIsCopiedOnRequest() {
        Set<AclBinding> wide = acls("+topic:*", "+group:app*", "+transactional_id:app*");
        assertThat(AclScope.ALL.copies(wide, NAMES)).isEqualTo(wide);
        assertThat(AclChoice.warning(Optional.of(AclScope.ALL), wide)).isEmpty();
    }

    @Test
    void warnsOfGrantsThatAreLeftOutAndOfALinkWithoutAScope() {
        assertThat(AclChoice.warning(Optional.of(AclScope.MIRRORS), acls("+transactional_id:app*"))
                        .orElseThrow())
                .contains("User:etl on app*", "acl.scope");
        assertThat(AclChoice.warning(Optional.empty(), acls("+topic:*")).orElseThrow())
                .contains("acl.scope=mirrors");
        assertThat(AclChoice.warning(Optional.empty(), acls("+topic:orders"))).isEmpty();
    }

    private static Set<AclBinding> acls(String... texts) {
        return Arrays.stream(texts).map(AclScopeTest::acl).collect(Collectors.toSet());
    }

    private static AclBinding acl(String text) {
        String[] parts = text.substring(1).split(":", 2);
        boolean prefixed = parts[1].length() > 1 && parts[1].endsWith("*");
        return new AclBinding(
                new ResourcePattern(
                        ResourceType.fromString(parts[0]),
                        prefixed ? parts[1].replace("*", "") : parts[1],
                        prefixed ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry(
                        "User:etl",
                        "*",
                        AclOperation.READ,
                        text.startsWith("+") ? AclPermissionType.ALLOW : AclPermissionType.DENY));
    }
}

package io.ottla.server.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class SecurityOptionsTest {
    @Test
    void anAclMayNameAnAddressRange() {
        AclSelection options = CommandLine.populateCommand(
                new AclSelection(), "--user=a", "--topic=t", "--operation=read", "--host=192.0.2.0/24");

        assertThat(options.bindings().get(0).entry().host()).isEqualTo("192.0.2.0/24");
        assertThat(options.bindings()).allMatch(options.deletionFilter());
    }

    @Test
    void anAclMayNameAllSubjects() {
        AclSelection options = CommandLine.populateCommand(
                new AclSelection(), "--user", "a", "--topic", "subject:*", "--operation", "read");

        assertThat(options.bindings().get(0).pattern().name()).isEqualTo("subject:*");
    }

    @Test
    void aQuotaAcceptsAPrincipalAsItsUser() {
        QuotaEntityOptions options = CommandLine.populateCommand(new QuotaEntityOptions(), "--user", "User:alice");

        assertThat(options.required().entries()).containsEntry("user", "alice");
    }
}

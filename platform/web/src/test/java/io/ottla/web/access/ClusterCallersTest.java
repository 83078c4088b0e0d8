package io.ottla.web.access;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.headers.RawHeader;
import io.ottla.keys.Identity;
import io.ottla.web.Caller;
import io.ottla.web.Gate;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Rights;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterCallersTest {
    /** A cluster in which a token is the text of its identity. */
    private record Cluster(boolean enforcesAcls) implements ClusterUsers {
        @Override
        public LoginResult checkToken(String token) {
            return LoginResult.of(Identity.parse(token));
        }

        @Override
        public boolean requiresLogin() {
            return true;
        }

        @Override
        public boolean requiresCertificate() {
            return false;
        }

        @Override
        public boolean acceptsPasswords() {
            return false;
        }

        @Override
        public boolean acceptsTokens() {
            return true;
        }

        @Override
        public boolean hasTokenKeys() {
            return true;
        }

        @Override
        public boolean knowsPassword(String user, String password) {
            return false;
        }

        @Override
        public LoginResult checkPassword(String user, String password) {
            return LoginResult.refused("no passwords");
        }

        @Override
        public Optional<String> certificateUser(X509Certificate certificate) {
            return Optional.empty();
        }

        @Override
        public boolean allows(Rights caller, AclOperation operation, AclResource resource, boolean audited) {
            return true;
        }
    }

    @ParameterizedTest
    @CsvSource({"true, Groups:ops User:a, Groups:ops User:a", "true, User:a, User:a", "false, Groups:ops User:a, User:a"
    })
    void groupsGetFurtherOnlyWhereAclsApply(boolean acls, String token, String outcome) {
        Callers none = new Callers(Optional.empty(), Optional.empty(), Optional.empty(), LoginLimit.NONE);
        Gate.Passage passage = new ClusterCallers(none, new Cluster(acls))
                .pass(HttpRequest.create("/topics")
                        .addHeader(RawHeader.create("Authorization", "Bearer " + token))
                        .addAttribute(
                                AttributeKeys.remoteAddress, RemoteAddress.create(InetAddress.getLoopbackAddress())));

        assertThat(
                        passage instanceof Gate.Passage.Answered answered
                                ? String.valueOf(answered.response().status().intValue())
                                : Caller.of(((Gate.Passage.Through) passage).request()))
                .isEqualTo(outcome);
    }
}

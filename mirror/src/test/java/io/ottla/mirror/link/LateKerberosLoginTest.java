package io.ottla.mirror.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.Test;

class LateKerberosLoginTest {
    @Test
    void logsInOutsideTheLockThatAllClientsShare() throws LoginException {
        Map<String, Object> settings = new ConfigDef()
                .withClientSaslSupport()
                .parse(Map.of(
                        "sasl.kerberos.service.name",
                        "kafka",
                        "sasl.jaas.config",
                        Recorder.class.getName() + " required;"));

        LoginManager manager = LoginManager.acquireLoginManager(
                JaasContext.loadClientContext(settings), "GSSAPI", LateKerberosLogin.class, settings);

        try {
            assertThat(manager.subject().getPublicCredentials()).containsExactly("locked=false");
            assertThat(manager.subject()).isSameAs(manager.subject());
        } finally {
            manager.release();
        }
    }

    /** Notes in the subject whether it ran under that lock. */
    public static final class Recorder extends PlainLoginModule {
        @Override
        public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> state, Map<String, ?> options) {
            subject.getPublicCredentials().add("locked=" + Thread.holdsLock(LoginManager.class));
        }
    }
}

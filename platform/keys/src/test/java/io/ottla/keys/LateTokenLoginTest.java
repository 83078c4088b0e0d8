package io.ottla.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredLoginCallbackHandler;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.Test;

class LateTokenLoginTest {
    private static final AtomicInteger ATTEMPTS = new AtomicInteger();

    private final LateTokenLogin login = new LateTokenLogin();

    @Test
    void callersThatWaitTogetherShareOneFailureAndALaterOneTriesAgain() {
        Map<String, Object> settings = new ConfigDef()
                .withClientSaslSupport()
                .parse(Map.of("sasl.jaas.config", Refusing.class.getName() + " required;"));
        JaasContext jaas = JaasContext.loadClientContext(settings);
        login.configure(settings, jaas.name(), jaas.configuration(), new OAuthBearerUnsecuredLoginCallbackHandler());

        List<CompletableFuture<Subject>> callers;
        synchronized (login) {
            callers = Stream.generate(
                            () -> CompletableFuture.supplyAsync(login::subject, call -> new Thread(call).start()))
                    .limit(3)
                    .toList();
            await().until(() -> waitingThreads() == 3);
        }

        assertThat(callers)
                .allSatisfy(caller ->
                        assertThatThrownBy(caller::join).hasCauseInstanceOf(SaslAuthenticationException.class));
        assertThat(ATTEMPTS).hasValue(1);
        assertThatThrownBy(login::subject).hasMessageContaining("cannot get a token");
        assertThat(ATTEMPTS).hasValue(2);
    }

    private long waitingThreads() {
        return Arrays.stream(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .flatMap(thread -> Stream.ofNullable(thread.getLockInfo()))
                .map(LockInfo::getIdentityHashCode)
                .filter(lock -> lock == System.identityHashCode(login))
                .count();
    }

    /** Stands for an issuer that gives no token. */
    public static final class Refusing extends PlainLoginModule {
        @Override
        public boolean login() {
            ATTEMPTS.incrementAndGet();
            throw new IllegalStateException("no answer");
        }
    }
}

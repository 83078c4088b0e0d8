package io.ottla.multinode.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.multinode.harness.S3Server;
import io.ottla.s3.S3Store;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.ObjectStoreContract;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoreException.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The contract of stores and an operator's mistakes, against a real server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class S3Contract extends ObjectStoreContract {
    private static final Content BYTE = Content.of(new byte[] {7});

    private S3Server server;
    private ObjectStore store;

    abstract S3Server.Program program();

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        System.setProperty("aws.disableEc2Metadata", "true");
        server = new S3Server(program(), folder);
        store = openWith("ottla.tier.s3.region", "us-east-1");
    }

    @AfterAll
    void stop() {
        if (server != null) {
            server.close();
        }
        if (store != null) {
            store.close();
        }
    }

    @Override
    protected ObjectStore store() {
        return store;
    }

    @Test
    void aWrongBucketIsNotAMissingObject() throws IOException {
        assertAllRefused("ottla.tier.url", "s3://other/prefix");
    }

    @Test
    void namesAWrongAccessKey() throws IOException {
        assertAllRefused("ottla.tier.s3.access.key", "nobody");
    }

    @Test
    void namesAWrongSecret() throws IOException {
        assertAllRefused("ottla.tier.s3.secret.key", "wrong-secret");
    }

    @Test
    void namesAnEndpointWithoutTls() throws IOException {
        String setting = "ottla.tier.s3.endpoint";
        assertAllRefused(setting, server.settings().get(setting).replace("http:", "https:"));
    }

    @Test
    void worksAgainAfterAPauseAndARestart() throws IOException {
        store.put("outage", BYTE);
        try (ObjectStore impatient = openWith("ottla.tier.request.timeout.ms", "200")) {
            server.pause();
            assertFails(Kind.UNAVAILABLE, () -> impatient.delete("other"), "longer than 200 ms");
        } finally {
            server.resume();
        }
        server.stop();
        try {
            assertFails(Kind.UNAVAILABLE, () -> store.delete("other"), "ottla.tier.s3.endpoint");
        } finally {
            server.start();
        }

        // Each connection in the pool is dead and may fail one request, so the other tests get a new pool.
        ObjectStore old = store;
        store = openWith("ottla.tier.s3.region", "us-east-1");
        try (old) {
            await().pollInterval(Duration.ofMillis(10))
                    .ignoreExceptionsInstanceOf(StoreException.class)
                    .untilAsserted(() -> {
                        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                        old.get("outage", bytes);
                        assertThat(bytes.toByteArray()).containsExactly(7);
                    });
        }
    }

    void assertAllRefused(String setting, String value) throws IOException {
        try (ObjectStore wrong = openWith(setting, value)) {
            assertFails(Kind.REFUSED, () -> wrong.get("a/b", OutputStream.nullOutputStream()), setting);
            assertFails(Kind.REFUSED, () -> wrong.list("a", object -> {}), setting);
            assertFails(Kind.REFUSED, () -> wrong.delete("a/b"), setting);
            assertFails(Kind.REFUSED, () -> wrong.put("a/b", BYTE), setting);
        }
    }

    ObjectStore openWith(String setting, String value, String... more) throws IOException {
        Map<String, String> settings = server.settings();
        settings.put(setting, value);
        for (int at = 0; at < more.length; at += 2) {
            settings.put(more[at], more[at + 1]);
        }
        return S3Store.open(URI.create(settings.get("ottla.tier.url")), BrokerSettings.of(settings));
    }
}

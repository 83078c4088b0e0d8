package io.ottla.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.GivenSettings;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/** No test here makes a request. */
class S3SettingsTest {
    @TempDir
    Path dir;

    @BeforeAll
    static void withoutInstanceMetadata() {
        System.setProperty("aws.disableEc2Metadata", "true");
    }

    @ParameterizedTest
    @CsvSource({
        "ottla.tier.url, s3:///prefix",
        "ottla.tier.url, s3:bucket",
        "ottla.tier.url, s3://127.0.0.1:9000/bucket",
        "ottla.tier.url, s3://user:hidden@bucket/prefix",
        "ottla.tier.url, s3://bucket/a/../b",
        "ottla.tier.url, s3://bucket/a?region=b",
        "ottla.tier.s3.endpoint, 127.0.0.1:9000",
        "ottla.tier.s3.endpoint, ftp://127.0.0.1",
        "ottla.tier.s3.endpoint, http://127.0.0.1:99999",
        "ottla.tier.s3.endpoint, http://user:hidden@127.0.0.1",
        "ottla.tier.s3.endpoint, http://a b",
        "ottla.tier.s3.region, eu west",
        "ottla.tier.s3.access.key, ''",
        "ottla.tier.s3.access.key, a b",
        "ottla.tier.s3.secret.key, ''",
        "ottla.tier.s3.sse.kms.key.id, without-encryption",
        "ottla.tier.s3.storage.class, glacier",
        "ottla.tier.s3.storage.class, a b",
        "ottla.tier.s3.ca.file, DIR/none.pem",
        "ottla.tier.s3.ca.file, DIR/empty.pem",
        "ottla.tier.s3.ca.file, DIR/text.pem",
        "ottla.tier.s3.ca.file, DIR"
    })
    void namesAWrongSetting(String name, String value) throws IOException {
        Files.writeString(dir.resolve("empty.pem"), "");
        Files.writeString(dir.resolve("text.pem"), "hidden");
        Map<String, String> given = new HashMap<>(Map.of(
                S3Settings.ENDPOINT, "http://127.0.0.1:9000",
                S3Settings.ACCESS_KEY, "ottla",
                S3Settings.SECRET_KEY, "hidden"));
        given.put(name, value.replace("DIR", dir.toString()));
        URI url = URI.create(Objects.requireNonNullElse(given.remove(S3Settings.URL), "s3://bucket"));

        assertThatThrownBy(() -> S3Store.open(url, BrokerSettings.of(given)))
                .hasMessageContaining(name)
                .hasMessageNotContaining("hidden")
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(StoreException.Kind.REFUSED));
    }

    @ParameterizedTest
    @CsvSource({
        "us-east-1, https://s3.us-east-1.amazonaws.com",
        "eu-west-1, https://s3.eu-west-1.amazonaws.com",
        "cn-north-1, https://s3.cn-north-1.amazonaws.com.cn"
    })
    void theRegionGivesTheEndpointOfAws(String region, URI endpoint) throws IOException {
        S3Settings read =
                S3Settings.read(URI.create("s3://bucket/a/b/"), BrokerSettings.of(Map.of(S3Settings.REGION, region)));

        assertThat(read)
                .isEqualTo(new S3Settings(
                        "bucket",
                        "a/b/",
                        endpoint,
                        region,
                        false,
                        Duration.ofMinutes(1),
                        new PutOptions(Optional.empty(), Optional.empty(), Optional.empty())));
    }

    @Test
    void keysInAFileAreFollowedAndOutlastItsAbsence() throws IOException {
        Path file = Files.writeString(dir.resolve("keys"), "access=old\nsecret=first\n");
        BrokerSettings settings = BrokerSettings.of(GivenSettings.prepare(Map.of(
                "config.providers",
                "file",
                "config.providers.file.class",
                FileConfigProvider.class.getName(),
                S3Settings.ACCESS_KEY,
                "${file:" + file + ":access}",
                S3Settings.SECRET_KEY,
                "${file:" + file + ":secret}")));
        AtomicLong nowMs = new AtomicLong();
        AccessKeys keys = new AccessKeys(settings, nowMs::get);

        Files.delete(file);
        nowMs.addAndGet(1_000);
        assertThat(keys.resolveCredentials()).isEqualTo(AwsBasicCredentials.create("old", "first"));

        Files.writeString(file, "access=new\nsecret=second\n");
        nowMs.addAndGet(1_000);
        assertThat(keys.resolveCredentials()).isEqualTo(AwsBasicCredentials.create("new", "second"));
    }

    @Test
    void anEndpointMeansPathStyleUnlessThatIsSwitchedOff() throws IOException {
        URI url = URI.create("s3://bucket");
        Map<String, String> given = new HashMap<>(Map.of(S3Settings.ENDPOINT, "http://127.0.0.1:9000/"));
        assertThat(S3Settings.read(url, BrokerSettings.of(given)).pathStyle()).isTrue();

        given.put(S3Settings.PATH_STYLE, "false");
        assertThat(S3Settings.read(url, BrokerSettings.of(given)).pathStyle()).isFalse();
    }
}

package io.ottla.s3;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.time.Uptime;
import io.ottla.text.TextFiles;
import io.ottla.tier.store.StoreException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;

/** Builds the SDK's clients. Each choice is explicit, because the SDK would take it from the environment or from {@code ~/.aws}. */
final class S3Clients {
    private static final int CONNECTIONS_MAX = 128;
    private static final Duration CONNECT_MAX = Duration.ofSeconds(10);

    /** AWS closes a connection after 20 s without use. */
    private static final Duration IDLE_MAX = Duration.ofSeconds(10);

    private static final long ASKS_FIRST_FROM_BYTES = 1 << 20;

    private S3Clients() {}

    static S3Client s3(S3Settings where, AwsCredentialsProvider credentials, SdkHttpClient http) {
        ProfileFile noProfiles = ProfileFile.aggregator().build();
        return S3Client.builder()
                .httpClient(http)
                // Older servers demand an MD5 of the keys of DeleteObjects.
                .addPlugin(LegacyMd5Plugin.create())
                .credentialsProvider(credentials)
                .endpointOverride(where.endpoint())
                .region(Region.of(where.region()))
                .forcePathStyle(where.pathStyle())
                .defaultsMode(DefaultsMode.STANDARD)
                .crossRegionAccessEnabled(false)
                .dualstackEnabled(false)
                .fipsEnabled(false)
                .disableS3ExpressSessionAuth(true)
                // Several servers refuse checksums in trailers, and some store the chunks' framing as data.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false)
                        // S3 may refuse an upload early and close, and the client would then see only a broken
                        // connection.
                        .expectContinueEnabled(true)
                        .expectContinueThresholdInBytes(ASKS_FIRST_FROM_BYTES)
                        .profileFile(noProfiles))
                .overrideConfiguration(client ->
                        client.retryStrategy(AwsRetryStrategy.doNotRetry()).defaultProfileFile(noProfiles))
                .build();
    }

    static SdkHttpClient http(S3Settings where, BrokerSettings settings) throws StoreException {
        // Timeouts longer than the deadline leave it to the deadline to end a request.
        Duration beyondDeadline = where.timeout().plusSeconds(1);
        Apache5HttpClient.Builder http = Apache5HttpClient.builder()
                .maxConnections(CONNECTIONS_MAX)
                .connectionTimeout(CONNECT_MAX)
                .connectionAcquisitionTimeout(beyondDeadline)
                .socketTimeout(Duration.ofMillis(Math.min(beyondDeadline.toMillis(), Integer.MAX_VALUE)))
                .connectionMaxIdleTime(IDLE_MAX)
                .expectContinueEnabled(false)
                .proxyConfiguration(ProxyConfiguration.builder()
                        .useSystemPropertyValues(false)
                        .useEnvironmentVariableValues(false)
                        .build());
        Optional<String> authorities = S3Settings.text(settings, S3Settings.CA_FILE);
        if (authorities.isPresent()) {
            TrustManagerFactory trust = trusting(authorities.get());
            http.tlsTrustManagersProvider(trust::getTrustManagers);
        }
        return http.build();
    }

    static AwsCredentialsProvider credentials(BrokerSettings settings) throws StoreException {
        if (settings.getString(S3Settings.CREDENTIALS).strip().equalsIgnoreCase("chain")) {
            return ChosenRole.ofEnvironment()
                    .orElseGet(() -> DefaultCredentialsProvider.builder().build());
        }
        return new AccessKeys(settings, Uptime::ms);
    }

    private static TrustManagerFactory trusting(String file) throws StoreException {
        String what = S3Settings.CA_FILE + " names " + file + ", which ";
        try {
            byte[] pem = TextFiles.read(Path.of(file)).getBytes(StandardCharsets.UTF_8);
            KeyStore authorities = KeyStore.getInstance("PKCS12");
            authorities.load(null, null);
            for (Certificate one :
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem))) {
                authorities.setCertificateEntry("authority-" + authorities.size(), one);
            }
            if (authorities.size() == 0) {
                throw new CertificateException("the file is empty");
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(authorities);
            return trust;
        } catch (NoSuchFileException | InvalidPathException none) {
            throw S3Settings.wrong(what + "does not exist");
        } catch (AccessDeniedException denied) {
            throw S3Settings.wrong(what + "cannot be read: permission denied");
        } catch (IOException unreadable) {
            throw S3Settings.wrong(what + "cannot be read: " + unreadable.getMessage());
        } catch (GeneralSecurityException malformed) {
            throw S3Settings.wrong(what + "holds no certificates in PEM format");
        }
    }
}

package io.ottla.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoreException.Kind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Servers that misbehave. The contract of stores runs against real ones in multi-node-tests. */
@Tag("system")
@Tag("part:tier")
class S3FaultsTest {
    private static final String SECRET = "a-secret-key";
    private static final Content BYTES = Content.of(new byte[] {1, 2, 3});
    private static final OutputStream NOWHERE = OutputStream.nullOutputStream();

    @TempDir
    static Path dir;

    private static MockServer plain;
    private static MockServer secure;

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Level level = root.getLevel();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final List<ObjectStore> stores = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        System.setProperty("aws.disableEc2Metadata", "true");
        plain = MockServer.plain();
        secure = MockServer.withTls(dir.resolve("ca.pem"));
    }

    @AfterAll
    static void stop() {
        plain.close();
        secure.close();
    }

    @BeforeEach
    void logAsANodeDoes() {
        log.start();
        root.addAppender(log);
        root.setLevel(Level.INFO);
        plain.requests.set(0);
    }

    @AfterEach
    void nothingWasLogged() {
        stores.forEach(ObjectStore::close);
        root.setLevel(level);
        root.detachAppender(log);
        assertThat(log.list).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "503, SlowDown, THROTTLED, fewer requests (503 SlowDown)",
        "429, '', THROTTLED, fewer requests (429)",
        "500, InternalError, UNAVAILABLE, has failed (500 InternalError)",
        "400, RequestTimeout, UNAVAILABLE, has failed",
        "400, BadDigest, DAMAGED, other bytes",
        "403, AccessDenied, REFUSED, its permissions",
        "400, KMS.Disabled, REFUSED, ottla.tier.s3.sse.kms.key.id",
        "403, InvalidObjectState, REFUSED, lifecycle rules",
        "403, RequestTimeTooSkewed, REFUSED, the clocks",
        "301, PermanentRedirect, REFUSED, 'in eu-west-1, not in us-east-1; check ottla.tier.s3.region'",
        "404, '', REFUSED, does not answer like an S3 server"
    })
    void explainsAnErrorAfterOneAttempt(int status, String code, Kind kind, String text) throws IOException {
        String body = code.isEmpty() ? "" : "<Error><Code>" + code + "</Code><Message>" + SECRET + "</Message></Error>";
        plain.answer(status, body, "x-amz-bucket-region", "eu-west-1");

        assertAllFail(open(plain), kind, text);
        assertThat(plain.requests).hasValue(4);
    }

    @ParameterizedTest
    @CsvSource({"200, REFUSED, ottla.tier.s3.endpoint", "404, REFUSED, ottla.tier.s3.endpoint", "502, UNAVAILABLE, 502"
    })
    void aWebPageIsNoAnswer(int status, Kind kind, String text) throws IOException {
        plain.answer(status, "<html><body>Welcome</body></html>", "Content-Type", "text/html", "ETag", "\"1\"");

        assertAllFail(open(plain), kind, text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "<Other/>"})
    void successAloneStoresAndListsNothing(String body) throws IOException {
        plain.answer(200, body);
        ObjectStore store = open(plain);

        assertFails(() -> store.put("a", BYTES), Kind.REFUSED, "does not answer like an S3 server");
        assertFails(() -> store.list("a", object -> {}), Kind.REFUSED, "does not answer like an S3 server");
    }

    @ParameterizedTest
    @CsvSource({
        "200, <DeleteResult><Deleted><Key>a</Key></Deleted><Deleted><Key>b</Key></Deleted></DeleteResult>, 1",
        "200, <DeleteResult><Deleted><Key>a</Key></Deleted><Error><Key>b</Key></Error></DeleteResult>, 2",
        "501, <Error><Code>NotImplemented</Code></Error>, 3"
    })
    void keysThatOneRequestHasNotDeletedGetRequestsOfTheirOwn(int status, String body, int requests)
            throws IOException {
        plain.handler = exchange -> {
            String asked = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (asked.isEmpty()) {
                exchange.sendResponseHeaders(204, -1);
            } else {
                String prefix = asked.replaceAll("(?s).*<Key>(.*?)a</Key>.*", "$1");
                byte[] answer = body.replace("<Key>", "<Key>" + prefix).getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(status, answer.length);
                exchange.getResponseBody().write(answer);
            }
            exchange.close();
        };

        open(plain).deleteAll(List.of("a", "b"));

        assertThat(plain.requests).hasValue(requests);
    }

    @Test
    void aListThatNeverContinuesEnds() throws IOException {
        plain.answer(
                200,
                "<ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>a</NextContinuationToken></ListBucketResult>");

        assertFails(() -> open(plain).folders(""), Kind.UNAVAILABLE, "does not continue");
    }

    @ParameterizedTest
    @CsvSource({"200, 0123456789, ''", "200, 012, ''", "206, 012, bytes 0-2/10", "206, 2345, bytes 2-4/10"})
    void passesOnNoByteOfAnotherRange(int status, String body, String range) throws IOException {
        plain.answer(status, body, range.isEmpty() ? "Other" : "Content-Range", range);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        assertFails(() -> open(plain).get("a", 2, 3, bytes), Kind.DAMAGED, "wanted range");
        assertThat(bytes.size()).isZero();
    }

    @Test
    void aCutOffBodyIsAFailure() throws IOException {
        plain.handler = exchange -> {
            sendHalf(exchange);
            throw new IOException("ends the connection");
        };
        ObjectStore store = open(plain);

        assertFails(() -> store.get("a", NOWHERE), Kind.UNAVAILABLE, "cut off");
        assertFails(() -> store.get("a", 0, 10, NOWHERE), Kind.UNAVAILABLE, "cut off");
        assertFails(() -> store.folders(""), Kind.UNAVAILABLE, "cut off");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStallEndsAtTheDeadline(boolean tls) throws IOException {
        // A request that was given up may reach its server during the next test.
        try (MockServer server = (tls ? secure : plain).another()) {
            ObjectStore store = open(server, S3Settings.TIMEOUT, "300");
            String text = "longer than 300 ms; check ottla.tier.request.timeout.ms";

            assertFails(() -> store.delete("a"), Kind.UNAVAILABLE, text);
            assertThatThrownBy(() -> store.put("a", Content.of(new byte[16 << 20])))
                    .hasMessageContaining(text)
                    .matches(failure -> ((StoreException) failure).isTimeout());
            server.handler = S3FaultsTest::sendHalf;
            assertFails(() -> store.get("a", NOWHERE), Kind.UNAVAILABLE, text);
        }
    }

    /** A starved machine may stall either side for the whole timeout, so each transfer has several attempts. */
    @Test
    void aTransferThatMovesOutlastsTheTimeout() throws IOException {
        int parts = 12;
        int partBytes = 64 << 10;
        Runnable slowLink = () -> LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        try (MockServer server = secure.another()) {
            ObjectStore store = open(server, S3Settings.TIMEOUT, "400");
            server.answer(200, "", "ETag", "\"1\"");
            AtomicInteger opened = new AtomicInteger();
            Content slow = new Content() {
                @Override
                public long length() {
                    return parts;
                }

                @Override
                public InputStream open() {
                    boolean isSent = opened.incrementAndGet() > 1;
                    return new ByteArrayInputStream(new byte[parts]) {
                        @Override
                        public synchronized int read(byte[] target, int offset, int length) {
                            if (isSent) {
                                slowLink.run();
                            }
                            return super.read(target, offset, 1);
                        }
                    };
                }
            };
            assertSucceedsOnce(() -> {
                opened.set(0);
                store.put("a", slow);
            });

            server.handler = exchange -> {
                exchange.sendResponseHeaders(200, (long) parts * partBytes);
                for (int part = 0; part < parts; part++) {
                    slowLink.run();
                    exchange.getResponseBody().write(new byte[partBytes]);
                    exchange.getResponseBody().flush();
                }
                exchange.close();
            };
            assertSucceedsOnce(() -> store.get("a", NOWHERE));
        }
    }

    private static void assertSucceedsOnce(ThrowingCallable call) {
        assertThat(IntStream.range(0, 20).anyMatch(attempt -> catchThrowable(call) == null))
                .isTrue();
    }

    @Test
    void closingEndsARequest() throws Exception {
        ObjectStore store = open(plain);
        plain.handler = exchange -> store.close();

        assertAllFail(store, Kind.UNAVAILABLE, "the store is closed");
    }

    @Test
    void failedReadsLeaveNoConnectionTaken() throws IOException {
        plain.answer(200, "0123456789");
        ObjectStore store = open(plain);

        for (int i = 0; i < 130; i++) {
            assertFails(() -> store.get("a", 2, 3, NOWHERE), Kind.DAMAGED, "wanted range");
        }
    }

    @Test
    void readsShareAConnection() throws IOException {
        Set<InetSocketAddress> clients = ConcurrentHashMap.newKeySet();
        plain.answer(206, "234", "Content-Range", "bytes 2-4/10");
        HttpHandler answer = plain.handler;
        plain.handler = exchange -> {
            clients.add(exchange.getRemoteAddress());
            answer.handle(exchange);
        };
        ObjectStore store = open(plain);

        store.get("a", 2, 3, NOWHERE);
        store.get("a", 2, 3, NOWHERE);

        assertThat(clients).hasSize(1);
    }

    @Test
    void sendsAPlainBodyWithItsMd5OverTls() throws IOException {
        List<Object> seen = new CopyOnWriteArrayList<>();
        secure.handler = exchange -> {
            seen.add(exchange.getRequestURI().getPath());
            seen.add(exchange.getRequestHeaders().getFirst("Content-MD5"));
            seen.add(HexFormat.of().formatHex(exchange.getRequestBody().readAllBytes()));
            seen.add(exchange.getRequestHeaders().keySet().stream()
                    .anyMatch(name -> name.matches("(?i)expect|.*(checksum|trailer).*")));
            exchange.getResponseHeaders().add("ETag", "\"1\"");
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        };

        open(secure).put("a/b", BYTES);

        assertThat(seen).containsExactly("/bucket/prefix/a/b", "Uonfc331cyb83SJZevsfrA==", "010203", false);
    }

    @Test
    void allObjectsAreEncryptedAndPiecesGetTheStorageClass() throws IOException {
        List<String> seen = new CopyOnWriteArrayList<>();
        plain.answer(200, "", "ETag", "\"1\"");
        HttpHandler answer = plain.handler;
        plain.handler = exchange -> {
            Stream.of("server-side-encryption", "server-side-encryption-aws-kms-key-id", "storage-class")
                    .forEach(name -> seen.add(exchange.getRequestHeaders().getFirst("x-amz-" + name)));
            answer.handle(exchange);
        };
        ObjectStore store = open(
                plain,
                PutOptions.SSE,
                "aws:kms",
                PutOptions.KMS_KEY,
                "alias/a",
                PutOptions.STORAGE_CLASS,
                "standard_ia");

        Content large = Content.of(new byte[128 << 10]);
        store.put("d/a.0.log", large);
        store.put("m/a", large);
        store.put("d/a.1.log", BYTES);
        open(plain).put("d/a.0.log", large);

        assertThat(seen)
                .containsExactly(
                        "aws:kms",
                        "alias/a",
                        "STANDARD_IA",
                        "aws:kms",
                        "alias/a",
                        null,
                        "aws:kms",
                        "alias/a",
                        null,
                        null,
                        null,
                        null);
    }

    @Test
    void aLargeUploadAsksBeforeItSends() throws IOException {
        List<String> seen = new CopyOnWriteArrayList<>();
        plain.answer(200, "", "ETag", "\"1\"");
        HttpHandler answer = plain.handler;
        plain.handler = exchange -> {
            seen.add(exchange.getRequestHeaders().getFirst("Expect"));
            answer.handle(exchange);
        };

        open(plain).put("d/a.0.log", Content.of(new byte[2 << 20]));
        open(plain).put("m/a", BYTES);

        assertThat(seen).containsExactly("100-continue", null);
    }

    @Test
    void aPodsRoleThatFailsIsAnOutageAndNoOtherRoleStandsIn() throws IOException {
        Map<String, String> pod = Map.of(
                "aws.webIdentityTokenFile",
                dir.resolve("no-token").toString(),
                "aws.roleArn",
                "arn:aws:iam::123456789012:role/ottla",
                "aws.region",
                "eu-west-1",
                "aws.endpointUrlSts",
                plain.endpoint());
        pod.forEach(System::setProperty);
        try {
            ObjectStore store =
                    open(plain, S3Settings.CREDENTIALS, "chain", S3Settings.ACCESS_KEY, "", S3Settings.SECRET_KEY, "");

            assertThatThrownBy(() -> store.put("m/a", BYTES))
                    .hasMessageContainingAll("web identity", "no-token")
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            failure -> assertThat(failure.kind()).isEqualTo(StoreException.Kind.UNAVAILABLE));
        } finally {
            pod.keySet().forEach(System::clearProperty);
        }
    }

    @Test
    void passesOnWhatContentThrowsWhileItIsSent() throws IOException {
        secure.answer(200, "", "ETag", "\"1\"");
        IOException thrown = new IOException("the segment is gone");
        AtomicInteger opened = new AtomicInteger();
        Content content = new Content() {
            @Override
            public long length() {
                return BYTES.length();
            }

            @Override
            public InputStream open() throws IOException {
                if (opened.incrementAndGet() > 1) {
                    throw thrown;
                }
                return BYTES.open();
            }
        };

        assertThatThrownBy(() -> open(secure).put("a", content)).isSameAs(thrown);
    }

    @Test
    void namesAWrongCertificate() throws IOException {
        assertAllFail(
                open(secure, S3Settings.CA_FILE, ""),
                Kind.REFUSED,
                "not trusted or has expired; check ottla.tier.s3.ca.file");
        String otherName = secure.endpoint().replace("127.0.0.1", "localhost");
        assertAllFail(open(secure, S3Settings.ENDPOINT, otherName), Kind.REFUSED, "for another host");
    }

    @Test
    void namesAnUnreachableEndpoint() throws IOException {
        // A socket that is bound and does not listen keeps the port from other programs.
        try (Socket bound = new Socket()) {
            bound.bind(new InetSocketAddress("127.0.0.1", 0));
            ObjectStore store = open(plain, S3Settings.ENDPOINT, "http://127.0.0.1:" + bound.getLocalPort());

            assertAllFail(store, Kind.UNAVAILABLE, "is unreachable; check ottla.tier.s3.endpoint");
        }
    }

    private static void sendHalf(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 10);
        exchange.getResponseBody().write("<List".getBytes(StandardCharsets.US_ASCII));
        exchange.getResponseBody().flush();
    }

    private ObjectStore open(MockServer server, String... more) throws IOException {
        Map<String, String> given = new HashMap<>(Map.of(
                S3Settings.ENDPOINT,
                server.endpoint(),
                S3Settings.ACCESS_KEY,
                "ottla",
                S3Settings.SECRET_KEY,
                SECRET,
                S3Settings.CA_FILE,
                dir.resolve("ca.pem").toString()));
        for (int i = 0; i < more.length; i += 2) {
            given.put(more[i], more[i + 1]);
        }
        ObjectStore store = S3Store.open(URI.create("s3://bucket/prefix"), BrokerSettings.of(given));
        stores.add(store);
        return store;
    }

    private static void assertAllFail(ObjectStore store, Kind kind, String text) {
        assertFails(() -> store.get("a", NOWHERE), kind, text);
        assertFails(() -> store.put("a", BYTES), kind, text);
        assertFails(() -> store.list("a", object -> {}), kind, text);
        assertFails(() -> store.delete("a"), kind, text);
    }

    private static void assertFails(ThrowingCallable call, Kind kind, String text) {
        assertThatThrownBy(call)
                .hasMessageContaining(text)
                .hasMessageNotContainingAny(SECRET, "Exception", "\n")
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(kind));
        assertThat(Thread.interrupted()).isFalse();
    }
}

package io.ottla.multinode.workload.readers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.TlsPorts;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Reads a topic at random nodes. Each connection is cut at a random byte, and the next resumes after the last whole element. */
final class CutReader implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration LONGEST_CONNECTION = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int MAX_BYTES_BITS = 19;

    enum Kind {
        EVENTS,
        LINES,
        SOCKET
    }

    final String name;

    private final Kind kind;
    private final ClusterOfProcesses cluster;
    private final String path;
    private final Random random = new Random();
    private final List<JsonNode> elements = new CopyOnWriteArrayList<>();
    private final Thread thread;
    private volatile Optional<Throwable> failure = Optional.empty();
    private volatile boolean away;
    private volatile boolean waits;
    private volatile boolean closed;
    private String position = "";

    CutReader(String name, Kind kind, ClusterOfProcesses cluster, String path) {
        this.name = name;
        this.kind = kind;
        this.cluster = cluster;
        this.path = path;
        thread = new Thread(this::run, name);
        thread.setUncaughtExceptionHandler((same, thrown) -> failure = Optional.of(thrown));
        thread.start();
    }

    /** Everything that it has got whole, each with its position. */
    List<JsonNode> elements() {
        failure.ifPresent(thrown -> {
            throw new AssertionError(name + " has given up", thrown);
        });
        return List.copyOf(elements);
    }

    /** A reader that is away opens no connection. */
    void setAway(boolean isAway) {
        away = isAway;
    }

    boolean isAway() {
        return away && waits;
    }

    private void run() {
        while (!closed) {
            waits = away;
            if (!waits) {
                List<JsonNode> got = readOnce();
                elements.addAll(got);
                got.forEach(element -> position = element.required("position").asText());
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private List<JsonNode> readOnce() {
        String address = cluster.node(1 + random.nextInt(cluster.nodes().size()))
                .addresses()
                .http();
        String url = TlsPorts.url(address) + path + "?notices=true&value_format=STRING&from=beginning";
        HttpClient http = TlsPorts.httpClient(address);
        Received received = new Received(1 + random.nextInt(1 << (7 + random.nextInt(MAX_BYTES_BITS - 6))));
        if (kind == Kind.SOCKET) {
            CompletableFuture<WebSocket> socket = http.newWebSocketBuilder()
                    .connectTimeout(LONGEST_CONNECTION)
                    .buildAsync(URI.create(url.replaceFirst("http", "ws") + "&last_event_id=" + position), received);
            String text = received.until(socket.thenCompose(open -> received.ended));
            var unused = socket.thenAccept(WebSocket::abort);
            return lines(text);
        }
        HttpRequest.Builder request = kind == Kind.EVENTS
                ? HttpRequest.newBuilder(URI.create(url)).header("Accept", "text/event-stream")
                : HttpRequest.newBuilder(URI.create(url));
        if (!position.isEmpty()) {
            request.header("Last-Event-ID", position);
        }
        CompletableFuture<HttpResponse<Void>> response = http.sendAsync(
                request.build(),
                head -> head.statusCode() == 200
                        ? HttpResponse.BodySubscribers.ofByteArrayConsumer(piece -> piece.ifPresent(received::add))
                        : HttpResponse.BodySubscribers.discarding());
        String text = received.until(response);
        response.cancel(true);
        return kind == Kind.EVENTS ? events(text) : lines(text);
    }

    private static List<JsonNode> lines(String text) {
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> !line.isEmpty())
                .<JsonNode>map(CutReader::parse)
                .toList();
    }

    /** As in a browser, an event counts with the empty line behind it. */
    private static List<JsonNode> events(String text) {
        List<JsonNode> events = new ArrayList<>();
        String id = "";
        String data = "";
        for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
            id = line.startsWith("id: ") ? line.substring(4) : id;
            data = line.startsWith("data: ") ? line.substring(6) : data;
            if (line.isEmpty() && !data.isEmpty()) {
                events.add(parse(data).put("position", id));
                data = "";
            }
        }
        return events;
    }

    private static ObjectNode parse(String json) {
        try {
            return (ObjectNode) JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new AssertionError("a whole element is no JSON: " + json, e);
        }
    }

    /** The first bytes of a response. Each message of a WebSocket becomes a line. */
    private static final class Received implements WebSocket.Listener {
        final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final int maxBytes;

        Received(int maxBytes) {
            this.maxBytes = maxBytes;
        }

        synchronized void add(byte[] piece) {
            bytes.write(piece, 0, Math.min(piece.length, maxBytes - bytes.size()));
            if (bytes.size() == maxBytes) {
                ended.complete(true);
            }
        }

        /** What has come when the connection has ended, failed, lasted too long or brought enough. */
        String until(CompletableFuture<?> connection) {
            CompletableFuture.anyOf(connection, ended)
                    .exceptionally(broken -> false)
                    .completeOnTimeout(false, LONGEST_CONNECTION.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            return bytes.toString(UTF_8);
        }

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            add((part + (last ? "\n" : "")).getBytes(UTF_8));
            return WebSocket.Listener.super.onText(socket, part, last);
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            ended.complete(true);
            return ended;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            ended.complete(true);
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}

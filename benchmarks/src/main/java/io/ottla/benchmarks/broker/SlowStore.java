package io.ottla.benchmarks.broker;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A stand-in for S3 on loopback. It keeps its objects in memory, checks no signature, and takes 100 ms for a write and 30 ms for a read. */
final class SlowStore implements AutoCloseable {
    private static final String BUCKET = "bench";
    private static final Pattern RANGE = Pattern.compile("bytes=(\\d+)-(\\d+)");
    private static final Pattern PREFIX = Pattern.compile("prefix=([^&]*)");
    private static final Pattern KEY = Pattern.compile("<Key>(.*?)</Key>");

    private final Map<String, byte[]> objects = new ConcurrentHashMap<>();
    private final HttpServer server;

    SlowStore(int port) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(
                Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory()));
        server.createContext("/" + BUCKET, exchange -> {
            try (exchange) {
                answer(exchange);
            }
        });
        server.start();
    }

    /** The settings of a node that uses it. */
    String[] settings() {
        return new String[] {
            "remote.log.storage.system.enable=true",
            "ottla.tier.url=s3://" + BUCKET,
            "ottla.tier.s3.endpoint=http://127.0.0.1:" + server.getAddress().getPort(),
            "ottla.tier.s3.credentials=static",
            "ottla.tier.s3.access.key=any",
            "ottla.tier.s3.secret.key=any"
        };
    }

    private void answer(HttpExchange exchange) throws IOException {
        String key = exchange.getRequestURI().getPath().replaceFirst("^/" + BUCKET + "/?", "");
        byte[] body = exchange.getRequestBody().readAllBytes();
        boolean reads = exchange.getRequestMethod().equals("GET");
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(reads ? 30 : 100));
        if (reads && key.isEmpty()) {
            list(exchange);
        } else if (reads) {
            get(exchange, objects.get(key));
        } else if (exchange.getRequestMethod().equals("PUT")) {
            objects.put(key, body);
            exchange.getResponseHeaders().add("ETag", "\"any\"");
            exchange.sendResponseHeaders(200, -1);
        } else {
            List<String> keys = key.isEmpty()
                    ? KEY.matcher(new String(body, StandardCharsets.UTF_8))
                            .results()
                            .map(one -> one.group(1))
                            .toList()
                    : List.of(key);
            keys.forEach(objects::remove);
            xml(exchange, 200, "DeleteResult", keys.stream().map("<Deleted><Key>%s</Key></Deleted>"::formatted));
        }
    }

    private void list(HttpExchange exchange) throws IOException {
        Matcher asked = PREFIX.matcher(exchange.getRequestURI().getRawQuery());
        String prefix = asked.find() ? URLDecoder.decode(asked.group(1), StandardCharsets.UTF_8) : "";
        Stream<String> found = objects.entrySet().stream()
                .filter(one -> one.getKey().startsWith(prefix))
                .map(one -> "<Contents><Key>%s</Key><Size>%d</Size></Contents>"
                        .formatted(one.getKey(), one.getValue().length));
        xml(exchange, 200, "ListBucketResult", Stream.concat(Stream.of("<IsTruncated>false</IsTruncated>"), found));
    }

    private static void get(HttpExchange exchange, byte[] object) throws IOException {
        if (object == null) {
            xml(exchange, 404, "Error", Stream.of("<Code>NoSuchKey</Code>"));
            return;
        }
        Matcher range =
                RANGE.matcher(String.valueOf(exchange.getRequestHeaders().getFirst("Range")));
        boolean part = range.matches();
        int first = part ? Integer.parseInt(range.group(1)) : 0;
        int last = part ? Integer.parseInt(range.group(2)) : object.length - 1;
        if (part) {
            exchange.getResponseHeaders().add("Content-Range", "bytes " + first + "-" + last + "/" + object.length);
        }
        exchange.getResponseHeaders().add("ETag", "\"any\"");
        exchange.sendResponseHeaders(part ? 206 : 200, last - first + 1);
        for (int from = first; from <= last; from += 1 << 16) {
            exchange.getResponseBody().write(object, from, Math.min(1 << 16, last + 1 - from));
        }
    }

    private static void xml(HttpExchange exchange, int status, String root, Stream<String> children)
            throws IOException {
        byte[] text = children.collect(Collectors.joining("", "<" + root + ">", "</" + root + ">"))
                .getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, text.length);
        exchange.getResponseBody().write(text);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

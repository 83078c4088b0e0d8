package io.ottla.multinode.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;

/** Calls the ports of a test's node without credentials. A port counts as open unless it shows that it wants a login. */
public final class Stranger {
    private static final Duration WITHIN = Duration.ofSeconds(60);
    private static final Pattern LOOPBACK = Pattern.compile("\\[?(::ffff:)?127\\.0\\.0\\.1]?:\\d+|\\[::1]:\\d+");

    /** One call for each part of a node. */
    private static final List<String> USUAL_CALLS = List.of(
            "GET /metrics",
            "GET /openapi.json",
            "GET /v3/clusters",
            "GET /topics",
            "GET /subjects",
            "GET /connectors",
            "GET /links",
            "GET /mirror/status",
            "GET /streams/applications",
            "GET /tier/status",
            "GET /console/api/overview");

    /** Health probes, the console's static files, and the handshakes of logins. */
    private static final Pattern FOR_EVERYBODY = Pattern.compile(
            "GET /health/(live|ready|stoppable)|GET /(console/static/.*)?|\\w+ /console/sign-(in|out)(/.*)?");

    private static final byte[] HTTP = "GET /health/live HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] API_VERSIONS = kafkaRequest(18);
    private static final byte[] METADATA = kafkaRequest(3, 0, 0, 0, 0);

    private final String host;
    private final int port;
    private final AnonymousTls tls = new AnonymousTls();
    private final boolean encrypted;

    private Stranger(String host, int port) {
        this.host = host;
        this.port = port;
        this.encrypted = speaksTls();
    }

    /**
     * What the open ports of a process and its children give away, by port.
     *
     * @param inside what is put before a command to run it in the network of the process
     * @param host its address for other machines
     * @param calls further HTTP calls, such as {@code DELETE /subjects/a}
     */
    public static Map<Integer, String> findOpenPorts(
            Process node, List<String> inside, String host, List<String> calls) {
        Map<Integer, String> open = new TreeMap<>();
        for (int port : ports(node, inside)) {
            new Stranger(host, port).served(calls).ifPresent(what -> open.put(port, what));
        }
        return open;
    }

    private static List<Integer> ports(Process node, List<String> inside) {
        List<String> owners = Stream.concat(Stream.of(node.toHandle()), node.descendants())
                .map(process -> "pid=" + process.pid() + ",")
                .toList();
        List<Integer> ports = ClientProcess.command(Stream.concat(inside.stream(), Stream.of("ss", "-Hltnp"))
                        .toList())
                .output()
                .lines()
                .filter(line -> owners.stream().anyMatch(line::contains))
                .map(line -> line.split("\\s+", -1)[3])
                .filter(address -> !LOOPBACK.matcher(address).matches())
                .map(address -> Integer.valueOf(address.substring(address.lastIndexOf(':') + 1)))
                .toList();
        assertThat(ports).as("the node's ports beyond loopback").isNotEmpty();
        return ports;
    }

    private Optional<String> served(List<String> calls) {
        if (answer(HTTP).equals(Optional.of("HTTP"))) {
            return servedOverHttp(calls);
        }
        if (answer(API_VERSIONS).filter(Stranger::isKafka).isPresent()) {
            return answer(METADATA).map(start -> "Kafka's metadata");
        }
        // A port that only waits, as the cluster port does for a node, fails this call by its timeout.
        boolean refuses = tls.wasAskedForCertificate()
                && answer(new byte[0]).filter(Stranger::isKafka).isEmpty();
        return refuses ? Optional.empty() : Optional.of("a protocol that asks for no login");
    }

    /** A response begins with its size. An alert of TLS begins with 21. */
    private static boolean isKafka(String start) {
        return start.charAt(0) == 0;
    }

    private Optional<String> servedOverHttp(List<String> calls) {
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(tls.context())
                .build();
        return Stream.concat(USUAL_CALLS.stream(), calls.stream())
                .filter(call -> !FOR_EVERYBODY.matcher(call).matches())
                .map(call -> call + " answers " + status(client, call))
                .filter(outcome -> !outcome.endsWith(" 401"))
                .findFirst();
    }

    private int status(HttpClient client, String call) {
        String[] words = call.split(" ", 2);
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create((encrypted ? "https://" : "http://") + host + ":" + port + words[1]))
                .method(words[0], HttpRequest.BodyPublishers.noBody())
                .timeout(WITHIN)
                .build();
        HttpResponse<InputStream> response = client.sendAsync(request, HttpResponse.BodyHandlers.ofInputStream())
                .join();
        try (InputStream body = response.body()) {
            // A stream of records has no end. A refusal that is read to its end leaves the connection for the next
            // call.
            var unused = body.readNBytes(response.statusCode() == 401 ? Integer.MAX_VALUE : 0);
            return response.statusCode();
        } catch (IOException e) {
            throw new UncheckedIOException(call, e);
        }
    }

    private boolean speaksTls() {
        try (SSLSocket socket = tls.over(connect())) {
            socket.startHandshake();
            return true;
        } catch (IOException refused) {
            return tls.wasAskedForCertificate();
        }
    }

    /** The first four bytes of the answer on a new connection. Empty if the node ends the connection instead. */
    private Optional<String> answer(byte[] request) {
        try (Socket socket = encrypted ? tls.over(connect()) : connect()) {
            socket.getOutputStream().write(request);
            byte[] start = new byte[4];
            new DataInputStream(socket.getInputStream()).readFully(start);
            return Optional.of(new String(start, StandardCharsets.ISO_8859_1));
        } catch (SocketTimeoutException e) {
            throw new AssertionError("the port " + port + " keeps a connection without a login", e);
        } catch (IOException ended) {
            return Optional.empty();
        }
    }

    private Socket connect() {
        try {
            Socket socket = new Socket(host, port);
            socket.setSoTimeout((int) WITHIN.toMillis());
            return socket;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot reach " + host + ":" + port, e);
        }
    }

    /** Version 0 of an API, with the correlation id 1 and no client id. */
    private static byte[] kafkaRequest(int api, int... body) {
        ByteBuffer request = ByteBuffer.allocate(14 + body.length).putInt(10 + body.length);
        request.putShort((short) api).putShort((short) 0).putInt(1).putShort((short) -1);
        for (int one : body) {
            request.put((byte) one);
        }
        return request.array();
    }
}

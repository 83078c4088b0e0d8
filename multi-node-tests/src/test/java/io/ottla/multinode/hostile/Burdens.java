package io.ottla.multinode.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.multinode.harness.Form;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** One burden for each share of the heap in docs/internals/memory.md, laid on a node by strangers and by a user without rights. */
final class Burdens {
    private static final String MALLORY =
            "Authorization: " + CrowdedNode.basic("mallory", CrowdedNode.PASSWORD) + "\r\n";
    private static final String PROBE = "GET /health/live HTTP/1.1\r\nHost: a\r\n";

    /** The short form overfills each share. In the long form, most burdens alone would exhaust the heap of a node without bounds. */
    private static final int SCALE = Form.of(1, 5);

    private final CrowdedNode node;
    private final String http;
    private final String clusterId;
    private final Crowd crowd;
    private final Random random;
    private final SSLContext tls;
    private final int strangers;

    record Burden(String name, Runnable lay) {}

    /** Each port gets so many connections of {@code strangers}. */
    Burdens(CrowdedNode node, String http, String clusterId, Crowd crowd, Random random, int strangers) {
        this.node = node;
        this.http = http;
        this.clusterId = clusterId;
        this.crowd = crowd;
        this.random = random;
        this.tls = node.tls();
        this.strangers = strangers;
    }

    List<Burden> shuffled() {
        List<Burden> all = new ArrayList<>(List.of(
                new Burden("unfinished logins", this::unfinishedLogins),
                new Burden("requests of many elements", this::manyElements),
                new Burden("client ids", this::clientIds),
                new Burden("fetch sessions", this::fetchSessions),
                new Burden("silent connections to the HTTP port", () -> times(strangers, () -> crowd.connect(http))),
                new Burden(
                        "silent connections to the node port",
                        () -> times(strangers, () -> crowd.connect(node.nodes()))),
                new Burden("unfinished heads", this::unfinishedHeads),
                new Burden("lists in headers", this::listsInHeaders),
                new Burden("unfinished bodies", this::unfinishedBodies),
                new Burden("wrong passwords", this::wrongPasswords)));
        Collections.shuffle(all, random);
        return all;
    }

    private void unfinishedLogins() {
        times(strangers, () -> crowd.offer(crowd.connect(node.logins()), unfinishedFrame(about(7_000))));
        times(SCALE * 10, () -> crowd.offer(crowd.connect(node.logins()), unfinishedFrame(about(400_000))));
    }

    /** The first request is beyond the share by itself. Each of the others fits, and its response is too long for the socket. */
    private void manyElements() {
        crowd.offer(mallory(), metadata(about(SCALE * 250_000), topic -> Integer.toString(topic, 36)));
        byte[] fitting = metadata(about(26_000), topic -> "t".repeat(190) + topic);
        times(SCALE * 4, () -> crowd.offer(mallory(), fitting));
    }

    private void clientIds() {
        times(SCALE * 4, () -> {
            ByteArrayOutputStream requests = new ByteArrayOutputStream();
            times(
                    about(1_000),
                    () -> requests.writeBytes(
                            framed(new ApiVersionsRequestData(), 0, random.nextLong() + "c".repeat(200))));
            crowd.offer(mallory(), requests.toByteArray());
        });
    }

    private void fetchSessions() {
        FetchRequestData.FetchTopic topic = new FetchRequestData.FetchTopic().setTopic("hidden");
        IntStream.range(0, about(20_000))
                .forEach(index -> topic.partitions().add(new FetchRequestData.FetchPartition().setPartition(index)));
        byte[] request = framed(new FetchRequestData().setSessionEpoch(0).setTopics(List.of(topic)), 11, "");
        times(SCALE * 3, () -> crowd.offer(mallory(), request));
    }

    private void unfinishedHeads() {
        byte[] head = text(PROBE + ("Last-Event-ID: " + "7".repeat(about(170_000)) + "\r\n").repeat(2));
        times(SCALE * 30, () -> crowd.offer(crowd.connect(http, tls), head));
    }

    private void listsInHeaders() {
        times(
                SCALE * 20,
                () -> crowd.offer(
                        crowd.connect(http, tls),
                        text(IntStream.range(0, 4)
                                .mapToObj(request ->
                                        PROBE + "Accept: a/" + request + ",a/b".repeat(about(1_700)) + "\r\n\r\n")
                                .collect(Collectors.joining()))));
    }

    /** The status line for a body that is short, but would become a large tree. */
    String answerToALargeTree() throws IOException {
        String tree = "[" + "{},".repeat(about(SCALE * 400_000)) + "{}]";
        Socket socket = crowd.connect(http, tls);
        socket.getOutputStream().write(createTopic(tree.length()));
        socket.getOutputStream().write(text(tree));
        return new String(socket.getInputStream().readNBytes(12), UTF_8);
    }

    /** Most are refused. Together they exhaust the heap, in both forms, if the node keeps what it has refused. */
    private void unfinishedBodies() {
        byte[] body = new byte[about(8 << 20)];
        times(15, () -> crowd.offer(crowd.connect(http, tls), createTopic(body.length + 1), body));
    }

    /** The node reads ahead while each request waits for its failure delay. */
    private void wrongPasswords() {
        List<Socket> sockets = new ArrayList<>();
        times(SCALE * 16, () -> {
            Socket socket = crowd.connect(http, tls);
            crowd.offer(socket, text(PROBE + "\r\n"));
            sockets.add(socket);
        });
        for (Socket socket : sockets) {
            String login = "Authorization: " + CrowdedNode.basic("alice", "guess" + random.nextLong()) + "\r\n";
            String request = "GET /topics HTTP/1.1\r\nHost: a\r\n" + login + "Last-Event-ID: "
                    + "7".repeat(about(170_000)) + "\r\n\r\n";
            crowd.offer(socket, text(request.repeat(SCALE * 2)));
        }
    }

    private Socket mallory() {
        Socket socket = crowd.connect(node.logins());
        try {
            for (ApiMessage step : List.of(
                    new SaslHandshakeRequestData().setMechanism("PLAIN"),
                    new SaslAuthenticateRequestData().setAuthBytes(text("\0mallory\0" + CrowdedNode.PASSWORD)))) {
                socket.getOutputStream().write(framed(step, 1, ""));
                DataInputStream in = new DataInputStream(socket.getInputStream());
                in.readFully(new byte[in.readInt()]);
            }
            return socket;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot log in", e);
        }
    }

    private byte[] createTopic(int length) {
        return text("POST /v3/clusters/" + clusterId + "/topics HTTP/1.1\r\nHost: a\r\n" + MALLORY
                + "Content-Type: application/json\r\nContent-Length: " + length + "\r\n\r\n");
    }

    private static byte[] metadata(int topics, IntFunction<String> names) {
        return framed(
                new MetadataRequestData()
                        .setTopics(IntStream.range(0, topics)
                                .mapToObj(topic -> new MetadataRequestTopic().setName(names.apply(topic)))
                                .toList()),
                1,
                "");
    }

    private static byte[] framed(ApiMessage request, int version, String clientId) {
        RequestHeader header = new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, clientId, 1);
        ByteBuffer bytes = RequestUtils.serialize(header.data(), header.headerVersion(), request, (short) version);
        return ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                .putInt(bytes.remaining())
                .put(bytes)
                .array();
    }

    private static byte[] unfinishedFrame(int bytes) {
        return ByteBuffer.allocate(bytes).putInt(bytes).array();
    }

    private static byte[] text(String text) {
        return text.getBytes(UTF_8);
    }

    /** Within a tenth of this size. */
    private int about(int size) {
        return size - size / 10 + random.nextInt(size / 5);
    }

    private static void times(int count, Runnable action) {
        IntStream.range(0, count).forEach(unused -> action.run());
    }
}

package io.ottla.benchmarks.rig;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The nodes of one product on loopback, numbered from 1. Closing it kills them and deletes their data. */
public abstract class Cluster implements AutoCloseable {
    /** Four each for clients, for the nodes among themselves and for HTTP, and a spare one. */
    static final int PORTS = 13;

    /** Each sample has its own topic. Deleting its files at once bounds disk use. */
    public static final String[] SAMPLING = {
        "log.segment.delete.delay.ms=100", "log.initial.task.delay.ms=100", "auto.create.topics.enable=false"
    };

    public static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    /** Where a cluster has its data, its logs and its first port. */
    record Place(Path data, Path logs, int port) {}

    private final String product;
    private final Place place;
    private final int size;
    private final Map<Integer, Child> running = new ConcurrentSkipListMap<>();
    /** No broker waits for more group members, so that start times are comparable. */
    private final List<String> settings = new ArrayList<>(List.of("group.initial.rebalance.delay.ms=0"));

    private final Map<String, String> variables = new HashMap<>();

    private boolean prepared;
    private boolean racks;

    Cluster(String product, Place place, int size) {
        this.product = product;
        this.place = place;
        this.size = size;
    }

    /** Does once what must not count as start time. */
    abstract void prepareNodes() throws IOException;

    abstract Child launch(int node) throws IOException;

    /** Adds settings of the form {@code NAME=VALUE} for the next start. */
    public Cluster with(String... more) {
        settings.addAll(List.of(more));
        return this;
    }

    /** Gives each node of Ottla a rack of its own. */
    public Cluster withRacks() {
        racks = true;
        return this;
    }

    boolean hasRacks() {
        return racks;
    }

    /** Adds a variable to the environment of the nodes. */
    public Cluster withVariable(String name, String value) {
        variables.put(name, value);
        return this;
    }

    /** Adds a listener with TLS to a single node, at {@link #spareAddress}. */
    public Cluster withTlsListener() {
        return with("listeners=PLAINTEXT://" + address(1) + ",SSL://" + spareAddress());
    }

    public Cluster prepare() throws IOException {
        if (!prepared) {
            prepareNodes();
            prepared = true;
        }
        return this;
    }

    /** Launches the nodes that do not run, on the data that is there, and returns at once. */
    public void launch() throws IOException {
        prepare();
        for (int node = 1; node <= size; node++) {
            if (!running.containsKey(node)) {
                running.put(node, launch(node));
            }
        }
    }

    /** Launches the nodes, and waits until all are registered and all replicas are in sync. */
    public Cluster start() throws Exception {
        launch();
        for (int node = 1; node <= size; node++) {
            awaitPort(port(node));
        }
        clients().awaitWhole(size);
        return this;
    }

    /** Launches the nodes of Ottla, and waits until each reports ready over HTTP. */
    public Cluster startParts() throws Exception {
        launch();
        for (int node = 1; node <= size; node++) {
            awaitHttp(http(node).resolve("/health/ready"));
        }
        return this;
    }

    public static void awaitPort(int port) throws Exception {
        TimeLimit.await("port " + port, () -> {
            try (Socket socket = new Socket("127.0.0.1", port)) {
                return socket.isConnected();
            } catch (ConnectException closed) {
                return false;
            }
        });
    }

    /** Waits until a GET succeeds, and returns its body. */
    public static String awaitHttp(URI uri) throws Exception {

        HttpRequest request =
                HttpRequest.newBuilder(uri).timeout(Duration.ofMinutes(2)).build();
        AtomicReference<String> body = new AtomicReference<>();
        TimeLimit.await(uri.toString(), () -> {
            try {
                HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
                body.set(response.body());
                return response.statusCode() == 200;
            } catch (IOException notYet) {
                // A starting node tries its port out, and closes it again until it can serve.
                return false;
            }
        });
        return body.get();
    }

    public Child node(int node) {
        return running.get(node);
    }

    /** Sends SIGKILL to a node. */
    public void kill(int node) {
        running.remove(node).kill();
    }

    /** Stops all nodes cleanly. */
    public void stop() throws InterruptedException {
        for (int node : List.copyOf(running.keySet())) {
            running.remove(node).stop();
        }
    }

    public String product() {
        return product;
    }

    public int size() {
        return size;
    }

    public int port(int node) {
        return place.port() + node - 1;
    }

    public String address(int node) {
        return "127.0.0.1:" + port(node);
    }

    public URI http(int node) {
        return URI.create("http://127.0.0.1:" + (port(node) + 8));
    }

    public String spareAddress() {
        return "127.0.0.1:" + (place.port() + 12);
    }

    public Clients clients() {
        return Clients.of(each(this::address));
    }

    /** The nodes that run now. */
    public Broker broker() {
        return new Broker(
                product, clients(), running.values().stream().map(Child::pid).toList());
    }

    String internalAddress(int node) {
        return "127.0.0.1:" + (port(node) + 4);
    }

    /** A text for each node, separated by commas. */
    String each(IntFunction<String> text) {
        return IntStream.rangeClosed(1, size).mapToObj(text).collect(Collectors.joining(","));
    }

    Map<String, String> variables() {
        return variables;
    }

    List<String> settings() {
        return settings;
    }

    Path folder(int node) throws IOException {
        return Files.createDirectories(place.data().resolve(String.valueOf(node)));
    }

    /** A directory that all nodes share. */
    Path store() throws IOException {
        return Files.createDirectories(place.data().resolve("store"));
    }

    Path log(int node) {
        return place.logs().resolve(product + "-" + port(node) + ".log");
    }

    @Override
    public void close() throws IOException {
        running.values().forEach(Child::close);
        running.clear();
        Folders.delete(place.data());
    }
}

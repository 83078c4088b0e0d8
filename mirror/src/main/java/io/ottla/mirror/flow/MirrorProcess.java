package io.ottla.mirror.flow;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import io.ottla.mirror.flow.settings.MirrorFile;
import io.ottla.mirror.job.Problems;
import io.ottla.mirror.job.Sample;
import io.ottla.parts.worker.Worker;
import io.ottla.web.metrics.ScrapeFormat;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A JVM that runs the flows of one file: a node's worker, or {@code ottla mirror run}. */
public final class MirrorProcess implements Worker {
    public static final String FILE = "config";
    public static final String TARGETS = "clusters";
    private static final String CUT_OFF = "cut.off";
    private static final String LOOPBACK = "127.0.0.1";
    private static final Logger LOG = LoggerFactory.getLogger(MirrorProcess.class);

    private volatile Optional<Mirror> running = Optional.empty();

    /** Logs only the flows' own lines. Kafka clients would log every retry of a problem that the flow reports once. */
    public static void quietLibraries() {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.WARN);
        context.getLogger("io.ottla").setLevel(Level.INFO);
        context.getLogger("org.apache.kafka").setLevel(Level.OFF);
    }

    /** Runs until the JVM is told to stop. Throws an {@link IOException} if it cannot listen at the HTTP address. */
    public void run(Path file, List<String> targets, Optional<InetSocketAddress> http) throws IOException {
        try (StatusServer server = http.isPresent() ? new StatusServer(http.get()) : null) {
            Mirror mirror = open(file, targets);
            Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "mirror-stop"));
            if (server != null) {
                server.start(mirror::status, this::reports, this::metrics);
            }
            mirror.awaitStop();
        }
    }

    @Override
    @SuppressWarnings("AddressSelection") // A literal address.
    public String start(Map<String, String> settings) throws IOException {
        quietLibraries();
        StatusServer server = new StatusServer(new InetSocketAddress(LOOPBACK, 0));
        String file = settings.getOrDefault(FILE, "");
        try {
            Mirror mirror = open(Path.of(file), MirrorFile.list(settings.getOrDefault(TARGETS, "")));
            server.start(mirror::status, this::reports, this::metrics);
        } catch (KafkaException e) {
            String reason = Problems.describe(e);
            LOG.error("No flow runs. Correct {} and restart the node: {}", file, reason);
            server.start(() -> Map.of("file", Map.of(file, reason)), this::reports, this::metrics);
        }
        return "http://" + LOOPBACK + ":" + server.port();
    }

    /** What a node tells its worker. */
    static Map<String, String> news(List<Integer> lostLeaders) {
        return lostLeaders.isEmpty() ? Map.of() : Map.of(CUT_OFF, "this node cannot reach the brokers " + lostLeaders);
    }

    @Override
    public void hear(Map<String, String> news) {
        running.ifPresent(mirror -> mirror.cutOff(Optional.ofNullable(news.get(CUT_OFF))));
    }

    private List<FlowReport> reports() {
        return running.map(Mirror::reports).orElse(List.of());
    }

    private String metrics() {
        List<Sample> samples =
                reports().stream().flatMap(flow -> flow.metrics().stream()).toList();
        return new String(ScrapeFormat.PROMETHEUS.write(Sample.snapshots(samples)), UTF_8);
    }

    private Mirror open(Path file, List<String> targets) {
        Mirror mirror = Mirror.start(MirrorFile.read(file), targets);
        running = Optional.of(mirror);
        LOG.info(
                "Started the flows and heartbeats of {}: {}",
                file,
                mirror.status().keySet());
        return mirror;
    }

    @Override
    public void stop() {
        running.ifPresent(Mirror::close);
    }
}

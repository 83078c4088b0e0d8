package io.ottla.multinode.kubernetes;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.Stranger;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A pod of the API server as processes of this machine. It has an address in 127.0.0.0/8, which replaces the wildcard and the
 * loopback address in its arguments and settings. Everything else is as the chart says.
 */
final class Pod implements AutoCloseable {
    static final String MACHINE_IP = "127.77.0.1";

    private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");
    private static final Pattern LABEL = Pattern.compile("metadata\\.labels\\['(.+)']");

    private final JsonNode pod;
    private final JsonNode container;
    private final String ip;
    private final Surroundings around;
    private final Volumes volumes;
    private final Process process;

    /**
     * What the pods of a namespace share.
     *
     * @param dir has their volumes and logs
     * @param hosts the file that stands in for the DNS
     */
    record Surroundings(ControlPlane plane, Containers containers, Path dir, Path hosts) {}

    /** Runs the init containers and starts the other one. */
    Pod(JsonNode pod, String ip, Surroundings around) {
        this.pod = pod;
        this.container = pod.at("/spec/containers/0");
        this.ip = ip;
        this.around = around;
        this.volumes = new Volumes(around.plane(), pod, around.dir());
        volumes.fill(text -> localise(container, text));
        pod.at("/spec/initContainers")
                .forEach(init -> command(init, wordsOf(init)).output());
        this.process = command(container, wordsOf(container)).startLogging(logFile());
    }

    /** The pod as it was at its start. */
    JsonNode object() {
        return pod;
    }

    String ip() {
        return ip;
    }

    /** The address of one of its named ports. */
    String address(String port) {
        return Json.elements(container.path("ports"))
                .filter(candidate -> candidate.get("name").asText().equals(port))
                .map(found -> ip + ":" + found.get("containerPort"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the pod has no port " + port));
    }

    /** What its ports give to a caller without credentials. */
    Map<Integer, String> openPorts() {
        return Stranger.findOpenPorts(process, List.of(), ip, List.of());
    }

    Process process() {
        return process;
    }

    String log() {
        return Folders.read(logFile());
    }

    /** Whether a probe, such as {@code readinessProbe}, passes. Like a kubelet it accepts any certificate. */
    boolean passes(String probe) {
        if (container.required(probe).has("exec")) {
            return exec(Json.texts(container.get(probe).at("/exec/command")))
                            .run()
                            .exitCode()
                    == 0;
        }
        JsonNode get = container.required(probe).required("httpGet");
        String url = get.get("scheme").asText() + "://"
                + address(get.get("port").asText()) + get.get("path").asText();
        return ClientProcess.command("curl", "-fsk", "--noproxy", "*", "--max-time", "5", url)
                        .run()
                        .exitCode()
                == 0;
    }

    /** A command in its container, as with {@code kubectl exec}. */
    ClientProcess exec(List<String> words) {
        return command(container, words);
    }

    ClientProcess preStop() {
        return exec(Json.texts(container.at("/lifecycle/preStop/exec/command")));
    }

    /** Sends SIGTERM and returns the exit code. */
    int terminate() {
        processes()
                .filter(one -> one.info().command().orElse("").endsWith("/java"))
                .findFirst()
                .orElse(process.toHandle())
                .destroy();
        await("the end of " + Json.name(pod)).until(() -> !process.isAlive());
        return process.exitValue();
    }

    @Override
    public void close() {
        processes().toList().forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    private Stream<ProcessHandle> processes() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants());
    }

    private Path logFile() {
        return around.dir().resolve(Json.name(pod) + "-" + ip + ".log");
    }

    private List<String> wordsOf(JsonNode of) {
        Map<String, String> environment = environment(of);
        return Stream.of(of.path("command"), of.path("args"))
                .flatMap(Json::elements)
                .map(word -> expand(word.asText(), environment))
                .toList();
    }

    private ClientProcess command(JsonNode of, List<String> words) {
        Map<String, String> environment = environment(of);
        environment.replaceAll((name, value) -> localise(of, value));
        environment.put("KUBERNETES_SERVICE_HOST", "127.0.0.1");
        environment.put("KUBERNETES_SERVICE_PORT", around.plane().port());
        environment.put("OTTLA_JIT_OPTS", "-XX:TieredStopAtLevel=1");
        Map<String, Path> mounts = volumes.of(of);
        Path dns = around.hosts().getParent();
        mounts.put("/etc/dns", dns);
        environment.put(
                "OTTLA_OPTS",
                "-Djdk.net.hosts.file=" + around.containers().pathOf("/etc/dns", dns) + "/"
                        + around.hosts().getFileName());
        return around.containers()
                .command(words.stream().map(word -> localise(of, word)).toList(), environment, mounts);
    }

    private String localise(JsonNode of, String text) {
        Map<String, Path> mounts = volumes.of(of);
        String paths = mounts.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|"));
        return Pattern.compile("(?<![\\w.-])(" + paths + ")(?![\\w.-])")
                .matcher(text.replace("0.0.0.0", ip).replace("127.0.0.1", ip))
                .replaceAll(path ->
                        Matcher.quoteReplacement(around.containers().pathOf(path.group(), mounts.get(path.group()))));
    }

    private Map<String, String> environment(JsonNode of) {
        Map<String, String> environment = new HashMap<>();
        for (JsonNode variable : of.path("env")) {
            environment.put(
                    variable.get("name").asText(),
                    variable.has("valueFrom")
                            ? field(variable.at("/valueFrom/fieldRef/fieldPath").asText())
                            : expand(variable.path("value").asText(), environment));
        }
        return environment;
    }

    private String field(String path) {
        Matcher label = LABEL.matcher(path);
        if (label.matches()) {
            return pod.at("/metadata/labels").path(label.group(1)).asText();
        }
        return path.equals("status.hostIP")
                ? MACHINE_IP
                : pod.requiredAt("/" + path.replace('.', '/')).asText();
    }

    /** As in Kubernetes, a reference to a variable that is not defined before it stays as it is. */
    private static String expand(String text, Map<String, String> environment) {
        return VARIABLE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(environment.getOrDefault(found.group(1), found.group())));
    }
}

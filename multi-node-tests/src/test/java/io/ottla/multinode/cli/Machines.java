package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.NodeNetwork;
import io.ottla.multinode.harness.Stranger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The manual's machines {@code node1}, {@code node2} and so on. Each has a network namespace and a folder, and runs one node at most. */
final class Machines implements AutoCloseable {
    /** Stands in for a container engine: the image's entry point runs on the machine, with the words after the image's name. */
    private static final String DOCKER = """
            docker() {
              case $1 in
                build) ;;
                exec) "${@:3}" ;;
                run)
                  until [[ $2 == ottla && $1 != --name ]]; do shift || exit; done
                  "$ENTRY_POINT" "${@:3}" ;;
                *) exit 1 ;;
              esac
            }
            """;

    private final Path dir;
    private final NodeNetwork network;
    private final Map<Integer, Process> nodes = new HashMap<>();

    /** The first machine also has the name {@code ottla1}, and that of the test's own machine. */
    Machines(Path dir, int count) {
        this.dir = dir;
        this.network = NodeNetwork.create(count);
        String own = ClientProcess.command("uname", "-n").output().strip();
        StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
        for (int machine = 1; machine <= count; machine++) {
            Folders.make(folder(machine));
            hosts.append(address(machine) + " node" + machine + (machine == 1 ? " ottla1 " + own : "") + "\n");
        }
        Folders.write(dir.resolve("hosts"), hosts.toString());
    }

    Path folder(int machine) {
        return dir.resolve("node" + machine);
    }

    String address(int machine) {
        return network.host(machine);
    }

    /** A line as typed into a shell. */
    ClientProcess shell(int machine, String line) {
        List<String> words = new ArrayList<>(network.inside(machine));
        words.addAll(List.of("bash", "-c", DOCKER + "cd \"$FOLDER\"\n" + line.replace("./ottla ", "ottla ")));
        return ClientProcess.command(words)
                .environment("FOLDER", folder(machine).toString())
                .environment("XDG_CONFIG_HOME", folder(machine).toString())
                .environment(
                        "ENTRY_POINT", Build.source("packaging/entrypoint.sh").toString())
                .environment("PATH", Build.launcher().getParent() + ":" + System.getenv("PATH"))
                .environment("OTTLA_BUILD", "off")
                .environment("OTTLA_JIT_OPTS", "-XX:TieredStopAtLevel=1")
                .environment("OTTLA_OPTS", "-Djdk.net.hosts.file=" + dir.resolve("hosts"));
    }

    void start(int machine, String line) {
        nodes.put(machine, shell(machine, line).startLogging(log(machine)));
    }

    void awaitReady() {
        nodes.forEach((machine, node) -> await("the node with the log " + log(machine))
                .atMost(Duration.ofMinutes(4))
                .failFast(() -> assertThat(node.isAlive())
                        .as(() -> Folders.read(log(machine)))
                        .isTrue())
                .until(() -> Folders.read(log(machine)).contains("Ottla is ready")));
    }

    /** See {@link Stranger#findOpenPorts}. */
    Map<Integer, String> openPorts(int machine, List<String> calls) {
        return Stranger.findOpenPorts(
                Objects.requireNonNull(nodes.get(machine)), network.inside(machine), address(machine), calls);
    }

    @Override
    public void close() {
        List<ProcessHandle> all = nodes.values().stream()
                .flatMap(node -> Stream.concat(node.descendants(), Stream.of(node.toHandle())))
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        nodes.values().forEach(node -> node.onExit().join());
        network.close();
    }

    private Path log(int machine) {
        return dir.resolve("node" + machine + ".log");
    }
}

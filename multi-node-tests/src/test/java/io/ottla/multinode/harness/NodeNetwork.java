package io.ottla.multinode.harness;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A network of its own for the nodes of a test: each host is a network namespace, all hang on one bridge, and so does the test,
 * which reaches every host whatever is cut between them. Needs Linux, the right to make namespaces, and nftables for the cuts.
 * Hosts are numbered from 1.
 */
public final class NodeNetwork implements AutoCloseable {
    private static final int SUBNETS = 250;
    /** The host on which the test itself runs. */
    public static final int TEST_HOST = 254;

    /** Where an object store listens on that host. */
    public static final int STORE_PORT = 9000;

    private final int subnet;
    private final int hosts;
    private final Set<Integer> cutAt = new HashSet<>();
    private final Thread cleaner = new Thread(this::remove, "remove-network");

    /** Which packets a cut stops, and how. Each is the end of a rule of nftables. */
    public enum Loss {
        /** All, in silence. Connections stay open and get no answer. */
        DROPPED("drop"),
        /** All, and their sender is told that the host is unreachable. */
        REJECTED("ip protocol tcp reject with icmp type host-unreachable"),
        /** Those of connections to the Kafka port and the internal listener, in silence. */
        KAFKA_PORT("tcp dport { " + Site.KAFKA_PORT + ", " + Site.INTERNAL_PORT + " } drop"),
        /** Those of connections to the port of {@code --akka}, in silence. */
        NODE_PORT("tcp dport " + Site.AKKA_PORT + " drop"),
        /** The answers of the object store, in silence. */
        STORE_PORT("tcp sport " + NodeNetwork.STORE_PORT + " drop");

        private final String rule;

        Loss(String rule) {
            this.rule = rule;
        }
    }

    private NodeNetwork(int subnet, int hosts) {
        this.subnet = subnet;
        this.hosts = hosts;
    }

    /** Makes the network, or skips the test where that is not allowed (with {@code CI=true}: fails it). */
    public static NodeNetwork create(int hosts) {
        Requirement.program("nft");
        NodeNetwork network = claimSubnet(hosts);
        Runtime.getRuntime().addShutdownHook(network.cleaner);
        try {
            network.build();
        } catch (IllegalStateException e) {
            network.close();
            Requirement.require(false, "cannot make network namespaces; run the tests as root: " + e.getMessage());
        }
        return network;
    }

    /** Only one test on a machine can make the bridge of a subnet. */
    private static NodeNetwork claimSubnet(int hosts) {
        for (int tries = 1; ; tries++) {
            NodeNetwork network = new NodeNetwork(ThreadLocalRandom.current().nextInt(SUBNETS), hosts);
            ClientProcess.Result made = ClientProcess.command("ip", "link", "add", network.bridge(), "type", "bridge")
                    .run();
            if (made.exitCode() == 0) {
                return network;
            }
            Requirement.require(
                    made.err().contains("exists") && tries < SUBNETS,
                    "cannot make a bridge; run the tests as root: " + made.err());
        }
    }

    /** The address of a host. */
    public String host(int host) {
        return "10.213." + subnet + "." + host;
    }

    /** What to put before a command to run it on a host. */
    public List<String> inside(int host) {
        return List.of("ip", "netns", "exec", name(host));
    }

    /** The number of a site's host. */
    public int hostOf(Site site) {
        return IntStream.rangeClosed(1, hosts)
                .filter(host -> inside(host).equals(site.inside()))
                .findFirst()
                .orElseThrow();
    }

    /** What the one sends no longer reaches the other; the other way stays open. */
    public void cutOneWay(int from, int to) {
        cut("cut", from, to, Loss.DROPPED);
    }

    /** Adds to the cut of this name: packets from the one host are lost when they reach the other. */
    public void cut(String name, int from, int to, Loss loss) {
        String rules = """
                add table ip %1$s
                add chain ip %1$s arriving { type filter hook input priority 0; }
                add rule ip %1$s arriving ip saddr %2$s %3$s
                """;
        nft(to, rules.formatted(name, host(from), loss.rule));
        cutAt.add(to);
    }

    /** Ends the cut of this name. */
    public void heal(String name) {
        cutAt.forEach(host -> nft(host, "add table ip %1$s\ndelete table ip %1$s\n".formatted(name)));
    }

    /** Everything passes again. */
    public void heal() {
        cutAt.forEach(host -> nft(host, "flush ruleset\n"));
    }

    /** Removes the network; the nodes in it must have ended. */
    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(cleaner);
        remove();
    }

    /** A namespace with closing sockets outlives its name, and would keep its cable. */
    private void remove() {
        String commands = IntStream.rangeClosed(1, hosts)
                .mapToObj(host -> "link del %1$s\nnetns del %1$s\n".formatted(name(host)))
                .collect(Collectors.joining("", "", "link del " + bridge() + "\n"));
        ClientProcess.command("ip", "-force", "-batch", "-").input(commands).run();
    }

    private void build() {
        StringBuilder outside =
                new StringBuilder("addr add %s/24 dev %2$s\nlink set %2$s up\n".formatted(host(TEST_HOST), bridge()));
        for (int host = 1; host <= hosts; host++) {
            outside.append("""
                    netns add %1$s
                    link add %1$s type veth peer name eth0 netns %1$s
                    link set %1$s master %2$s up
                    """.formatted(name(host), bridge()));
        }
        run(List.of("ip", "-batch", "-"), outside.toString());
        for (int host = 1; host <= hosts; host++) {
            run(
                    List.of("ip", "-netns", name(host), "-batch", "-"),
                    "addr add " + host(host) + "/24 dev eth0\nlink set eth0 up\nlink set lo up\n");
        }
    }

    private String bridge() {
        return "ottla" + subnet;
    }

    /** Of the host's namespace, and of its cable at the bridge. */
    private String name(int host) {
        return bridge() + "h" + host;
    }

    private void nft(int host, String rules) {
        run(Stream.concat(inside(host).stream(), Stream.of("nft", "-f", "-")).toList(), rules);
    }

    private static void run(List<String> command, String input) {
        ClientProcess.Result result =
                ClientProcess.command(command).input(input).run();
        if (result.exitCode() != 0) {
            throw new IllegalStateException(
                    command + " with " + input + ": " + result.err().strip());
        }
    }
}

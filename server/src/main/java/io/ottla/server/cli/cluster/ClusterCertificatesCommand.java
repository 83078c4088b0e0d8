package io.ottla.server.cli.cluster;

import io.ottla.server.certificates.CertificateAuthority;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.output.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla cluster certificates}. */
@Command(name = "certificates", description = "Create the cluster's CA, if needed, and a certificate for each node.")
final class ClusterCertificatesCommand implements Callable<Integer> {
    private static final String DEFAULT_DIR = "ottla-certificates";

    private final Console console;

    @Option(names = "--dir", paramLabel = "DIR", description = "The folder of the CA (default: " + DEFAULT_DIR + ").")
    private Path dir = Path.of(DEFAULT_DIR);

    @Option(names = "--renew", description = "Replace the keys and certificates of nodes that have one.")
    private boolean renew;

    @Parameters(
            arity = "1..*",
            paramLabel = "NODE",
            description = "A node's host names and IP addresses, separated by commas. The first names its folder.")
    private List<String> nodes;

    ClusterCertificatesCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        try {
            Map<Path, List<String>> folders = checkedFolders();
            CertificateAuthority authority = CertificateAuthority.openOrCreate(dir);
            folders.forEach((folder, hosts) -> {
                authority.issue(folder, hosts.get(0), hosts);
                console.out().println(folder);
            });
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()), e);
        }
        console.err()
                .println(
                        "Copy each folder to its node and set ottla.cluster.certificates to it. Keep ca-key.pem secret;"
                                + " no node needs it.");
        return 0;
    }

    private Map<Path, List<String>> checkedFolders() {
        Map<Path, List<String>> folders = new LinkedHashMap<>();
        for (String node : nodes) {
            List<String> hosts = List.of(node.split(",", -1));
            CertificateAuthority.checkHosts(hosts);
            Path folder = dir.resolve(hosts.get(0));
            if (folders.put(folder, hosts) != null) {
                throw new CommandFailure(hosts.get(0) + " is named twice: start each node with a name of its own");
            }
            if (!renew && Files.exists(folder)) {
                throw new CommandFailure(folder + " exists: add --renew to replace its certificate");
            }
        }
        return folders;
    }
}

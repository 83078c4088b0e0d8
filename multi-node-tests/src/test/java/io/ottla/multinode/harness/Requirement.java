package io.ottla.multinode.harness;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/** Something of the machine that a test cannot do without. */
public final class Requirement {
    private static final boolean CI = "true".equals(System.getenv("CI"));

    /** Debian's packages for the programs whose package has another name. */
    private static final Map<String, String> PACKAGES = Map.of(
            "cc",
            "gcc libc6-dev",
            "chromium",
            "chromium fonts-liberation",
            "dpkg-deb",
            "dpkg",
            "ip",
            "iproute2",
            "kinit",
            "krb5-user",
            "mvn",
            "maven",
            "nft",
            "nftables",
            "node",
            "nodejs npm",
            "promtool",
            "prometheus");

    /** conda-forge's packages for the programs that Debian lacks, or has too old. */
    private static final Map<String, String> CONDA_PACKAGES = Map.of(
            "docker-compose",
            "docker-compose",
            "etcd",
            "etcd",
            "helm",
            "kubernetes-helm",
            "kube-apiserver",
            "kubernetes-server",
            "kube-controller-manager",
            "kubernetes-server",
            "minio",
            "minio-server",
            "rclone",
            "rclone");

    private Requirement() {}

    /** Skips the test when something is missing; with {@code CI=true} fails it. The text says how to get it. */
    public static void require(boolean present, String whatIsMissing) {
        if (!present) {
            lack(whatIsMissing, CI);
        }
    }

    /** The file of a program on the PATH, which the calling test requires. */
    public static Path program(String name) {
        return program(name, System.getenv().getOrDefault("PATH", ""), CI);
    }

    static Path program(String name, String path, boolean ci) {
        Optional<Path> found = Stream.of(path.split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
        if (found.isEmpty()) {
            String remedy = CONDA_PACKAGES.containsKey(name)
                    ? "micromamba install -c conda-forge " + CONDA_PACKAGES.get(name)
                    : "sudo apt-get install " + PACKAGES.getOrDefault(name, name);
            lack(name + " is not on the PATH: " + remedy, ci);
        }
        return found.orElseThrow();
    }

    private static void lack(String whatIsMissing, boolean ci) {
        if (ci) {
            Assertions.fail("with CI=true nothing may be missing: " + whatIsMissing);
        }
        // Maven prints only the number of skipped tests.
        System.err.println("skipping a test: " + whatIsMissing);
        Assumptions.abort(whatIsMissing);
    }
}

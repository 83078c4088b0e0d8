package io.ottla.benchmarks.rig;

import java.io.IOException;
import java.nio.file.Path;

/** A certificate for a node on loopback. Its clients fix the protocol and the cipher. */
public final class SelfSigned {

    private static final String PASSWORD = "benchmark";

    private final Path store;

    public SelfSigned(Run run) throws IOException {
        store = run.work("tls").resolve("tls.p12");
        Child.complete(
                run.log("keytool"),
                Child.jdk("keytool"),
                "-genkeypair",
                "-keystore",
                store.toString(),
                "-storetype",
                "PKCS12",
                "-storepass",
                PASSWORD,
                "-alias",
                "broker",
                "-keyalg",
                "RSA",
                "-keysize",
                "2048",
                "-dname",
                "CN=localhost",
                "-ext",
                "san=ip:127.0.0.1,dns:localhost",
                "-startdate",
                "-1d",
                "-validity",
                "90");
    }

    /** Gives a single node a listener with this certificate. */
    public Cluster serve(Cluster node) {
        return node.withTlsListener().with(settings("ssl.keystore"));
    }

    /** The clients of that listener. */
    public Clients clients(Cluster node) {
        return Clients.of(node.spareAddress())
                .with(
                        "security.protocol=SSL",
                        "ssl.cipher.suites=TLS_AES_256_GCM_SHA384",
                        "ssl.enabled.protocols=TLSv1.3")
                .with(settings("ssl.truststore"));
    }

    private String[] settings(String prefix) {
        return new String[] {prefix + ".type=PKCS12", prefix + ".password=" + PASSWORD, prefix + ".location=" + store};
    }
}

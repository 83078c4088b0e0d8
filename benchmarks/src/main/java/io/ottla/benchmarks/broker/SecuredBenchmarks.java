package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Run;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What TLS and ACLs cost a warm broker. */
public final class SecuredBenchmarks {
    private static final String PASSWORD = "benchmark";

    private SecuredBenchmarks() {}

    /** The peer, and Ottla with each engine. The clients fix the cipher. */
    public static void tls(Run run) throws Exception {
        List<String> workloads = run.workloads("produce-1KiB", "fetch");
        Path store = run.work("tls").resolve("tls.p12");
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
        List<Broker> brokers = new ArrayList<>();
        for (String product : List.of(run.peerBroker(), "boringssl", "jdk")) {
            Cluster cluster =
                    run.cluster(product, 1, Cluster.SAMPLING).withTlsListener().with(store("ssl.keystore", store));
            if (!product.equals(run.peerBroker())) {
                cluster.with("ottla.ssl.engine=" + product);
            }
            Clients clients = Clients.of(cluster.spareAddress())
                    .with(
                            "security.protocol=SSL",
                            "ssl.cipher.suites=TLS_AES_256_GCM_SHA384",
                            "ssl.enabled.protocols=TLSv1.3")
                    .with(store("ssl.truststore", store));
            brokers.add(new Broker(product, clients, cluster.start().broker().pids()));
        }
        new Comparison(run, run.sample(2.5), brokers).warm(workloads, run.rounds(3));
    }

    private static String[] store(String prefix, Path file) {
        return new String[] {prefix + ".type=PKCS12", prefix + ".password=" + PASSWORD, prefix + ".location=" + file};
    }

    /** The client is no super user. It may create ACLs because the cluster resource has none; ACLs decide about its topics. */
    public static void acls(Run run) throws Exception {
        Broker guarded = run.cluster("acls", 1, Cluster.SAMPLING)
                .with(
                        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found=true")
                .start()
                .broker();
        ManyAcls.create(guarded.clients(), run.size(10_000, 1_000));
        Broker open = run.cluster(run.comparedWith(Run.OTTLA), 1, Cluster.SAMPLING)
                .start()
                .broker();
        new Comparison(run, run.sample(1.25), List.of(guarded, open))
                .warm(run.workloads("produce-1KiB"), run.rounds(8));
    }
}

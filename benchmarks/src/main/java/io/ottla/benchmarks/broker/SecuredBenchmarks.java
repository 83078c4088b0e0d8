package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.SelfSigned;
import java.util.ArrayList;
import java.util.List;

/** What TLS and ACLs cost a warm broker. */
public final class SecuredBenchmarks {

    private SecuredBenchmarks() {}

    /** The peers, and Ottla with each engine. The clients fix the cipher. */
    public static void tls(Run run) throws Exception {
        List<String> workloads = run.workloads("produce-1KiB", "fetch");
        SelfSigned certificate = new SelfSigned(run);
        List<String> engines = List.of("boringssl", "jdk");
        List<String> products = new ArrayList<>(run.writingBrokers(1));
        products.remove(Run.OTTLA);
        products.addAll(engines);
        List<Broker> brokers = new ArrayList<>();
        for (String product : products) {
            Cluster cluster = certificate.serve(run.cluster(product, 1, Cluster.SAMPLING));
            if (engines.contains(product)) {
                cluster.with("ottla.ssl.engine=" + product);
            }
            brokers.add(new Broker(
                    product,
                    certificate.clients(cluster),
                    cluster.start().broker().pids()));
        }
        new Comparison(run, run.sample(2.5), brokers).warm(workloads, run.rounds(3));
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

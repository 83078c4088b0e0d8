package io.ottla.multinode.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the real Helm renders from values, and which it refuses. No server is involved. */
@Tag("system")
@Tag("part:packaging")
class ChartValuesIT {
    @TempDir
    private Path dir;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image.repository= | image.repository is required
            replicas=0 | replicas
            replica=3 | replica
            external.type=Ingress | external
            heap=4Gi | heap
            ports.http=9092 | ports has a number twice
            settings.listeners=SSL://:9092 | settings has listeners
            settings.node.id=4 | settings has node.id
            settings.a.b=1,settings.a\\.b=2 | settings has a.b twice
            settings.min.insync.replicas=4,replicas=5 | above default.replication.factor, which is 3
            replicas=1,settings.min.insync.replicas=2 | above replicas, which is 1
            settings.ottla.roles=connect | ottla.roles lacks broker
            resources.limits.memory=300M | below 384Mi
            heap=2g | heap 2g needs a resources.limits.memory of 3730Mi
            heap=1g,env[0].name=OTTLA_HEAP_OPTS | both set the heap
            external.type=NodePort,security.insecure=true | outside access without a login
            external.host=kafka.test | external.type is none
            external.type=NodePort,external.host=kafka.test:1 | without a port
            external.type=NodePort,security.insecure=true,security.passwordSecret=p,external.tlsSecret=t | needs TLS
            external.type=LoadBalancer,external.host=kafka.test | put {id} into external.host
            external.type=LoadBalancer,external.host=k{id}.{nodeIP} | with NodePort {nodeIP}
            networkPolicy.enabled=false,networkPolicy.clients[0].ipBlock.cidr=10.0.0.0/8 | no effect without
            podLabels.app\\.kubernetes\\.io/name=x | by which the chart selects
            connectWorkers=3 | resources.limits.memory of 2944Mi
            connectWorkers=1,heap=1g | resources.limits.memory of 2614Mi
            services.replicas=1,services.settings.ottla.connect.heap=2g | services.resources.limits.memory of 3200Mi
            services.roles={broker} | roles
            external.sourceRanges={10.0.0.0/8} | no effect unless external.type is LoadBalancer
            serviceAccount.name=a,serviceAccount.annotations.b=c | annotate that account yourself
            monitoring.rules=true | needs monitoring.podMonitor
            monitoring.podMonitor=true | set monitoring.loginSecret
            security.passwordSecret=p | set security.insecure=true
            security.certificatesSecret=c | set security.insecure=true
            security.keySecret=k,security.insecure=true | remove it, or security.insecure
            security.keySecret=k,security.passwordSecret=p | remove it, or security.passwordSecret
            security.admin=root | security.admin needs security.passwordSecret
            """)
    void refusesValuesAndNamesTheCause(String values, String cause) {
        ClientProcess.Result result = template("{}", values).run();

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.err()).contains(cause);
    }

    @Test
    void refusesANumberThatHelmWouldRound() {
        assertThat(template("settings: {log.retention.ms: 9223372036854775807}")
                        .run()
                        .err())
                .contains("log.retention.ms", "put it in quotes");
    }

    @Test
    void threeNodesKeepThreeCopiesAndHaveTimeToStop() {
        assertThat(template("{}").output())
                .contains(
                        "replicas: 3",
                        "default.replication.factor=3",
                        "min.insync.replicas=2",
                        "image: \"ottla:" + System.getProperty("ottla.build.version") + '"')
                .contains("ottla.shutdown.drain.ms=5000", "terminationGracePeriodSeconds: 705", "minReadySeconds: 10")
                .doesNotContain(
                        "kind: Secret",
                        "scale-down",
                        "WARNING",
                        "kind: ClusterRole",
                        "monitoring.coreos.com",
                        "EXTERNAL://0");
    }

    @Test
    void theDefaultIsSecuredAndRendersTheSameTwice() {
        String rendered = template("{}").output();

        assertThat(rendered)
                .contains("ottla.cluster.key.file=", "CLIENTS:SASL_SSL", "name: ottla-create-key")
                .doesNotContain("ottla.insecure.accepted")
                .isEqualTo(template("{}").output());
        assertThat(rendered.lines()
                        .map(String::strip)
                        .filter(line -> line.matches("(resources|resourceNames|verbs): \\[.*")))
                .containsExactly(
                        "resources: [secrets]",
                        "verbs: [create]",
                        "resources: [statefulsets]",
                        "resourceNames: [ottla]",
                        "verbs: [get]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            security.keySecret=own | secretName: "own" | ottla.insecure.accepted
            security.insecure=true | ottla.insecure.accepted=true | ottla.cluster.key.file
            security.certificatesSecret=c,security.passwordSecret=p | security: certificates=true,users=true | ottla.insecure.accepted
            """)
    void otherKindsOfSecurityCreateNoKey(String values, String present, String absent) {
        assertThat(template("{}", values).output()).contains(present).doesNotContain("name: ottla-create-key", absent);
    }

    @Test
    void filesToApplyGetAJobThatLosesNothingUnasked() {
        assertThat(template("{apply: {files: {a.yaml: 'topics: {orders: {}}'}, prune: [shop.]}}")
                        .output())
                .contains("a.yaml: 'topics: {orders: {}}'", "post-install,post-upgrade", "--prune=shop.", "--execute")
                .doesNotContain("--yes");
    }

    @Test
    void theUsersOwnClientConfigAndNamesHold() {
        assertThat(template("{env: [{name: OTTLA_CLIENT_CONFIG, value: /own}], settings: {ottla.ssl.hosts: own.test}}")
                        .output())
                .contains("ottla.ssl.hosts=own.test,ottla,")
                .doesNotContain("admin.properties");
    }

    @Test
    void oneValueMakesTheClusterDurable() {
        assertThat(template("backup: {url: 's3://bucket/ottla', keySecret: backup}")
                        .output())
                .contains(
                        "ottla.backup.enable=true\n",
                        "ottla.tier.url=s3://bucket/ottla\n",
                        "ottla.backup.key=${dir:/etc/ottla/secrets/backup:key}\n",
                        "mountPath: /etc/ottla/secrets/backup");
        assertThat(template("durable: false").output())
                .as("the default of an earlier chart, which --reuse-values keeps")
                .contains("default.replication.factor=3\n")
                .doesNotContain("log.flush.interval.messages");
        assertThat(template("{}").output()).doesNotContain("log.flush");
    }

    @Test
    void writesSettingsAsTheNodeReadsThem() {
        String values = """
                secrets: [keys]
                security: {passwordSecret: p, certificatesSecret: c}
                heap: 4g
                resources: {limits: {memory: 7.5Gi}}
                settings:
                  log.retention.ms: 604800000
                  log.cleaner.min.cleanable.ratio: 0.25
                  auto.create.topics.enable: false
                  log.cleanup.policy: [compact, delete]
                  ssl.principal.mapping.rules: 'RULE:^CN=(\\w+)$/$1/'
                  super.users: User:root
                  config.providers: env
                  ottla.shutdown.drain.ms: 30000
                  ottla.balance.mode: off
                  ottla.jmx.beans: on
                """;

        assertThat(template(values).output().lines().map(String::strip))
                .contains(
                        "log.retention.ms=604800000",
                        "log.cleaner.min.cleanable.ratio=0.25",
                        "auto.create.topics.enable=false",
                        "log.cleanup.policy=compact,delete",
                        "ssl.principal.mapping.rules=RULE:^CN=(\\\\w+)$/$1/",
                        "super.users=User:root;User:admin",
                        "config.providers=env,dir",
                        "ottla.balance.mode=off",
                        "ottla.jmx.beans=on",
                        "terminationGracePeriodSeconds: 730")
                .anyMatch(line -> line.contains("-Xmx4g -XX:MaxDirectMemorySize=2048m"));
    }

    @Test
    void takesTheValuesOfTheReleasedChartAndWarnsOfUnsafeOnes() {
        String defaults = Folders.read(Helm.releasedChart(dir).resolve("values.yaml"));
        String unsafe =
                "external.type=LoadBalancer,external.host=k{id}.test,security.passwordSecret=p,security.insecure=true,heap=1g,settings.plugin.path=/p";

        assertThat(template(defaults, unsafe).output())
                .contains(
                        "WARNING: records and logins of outside clients are not encrypted",
                        "WARNING: Connect's workers");
        assertThat(template(defaults, unsafe, "external.acceptUnencrypted=true,resources.limits.memory=2614Mi")
                        .output())
                .contains("{name: OTTLA_CONNECT_WORKERS, value: \"1\"}")
                .doesNotContain("WARNING");
    }

    @Test
    void aCopyOfTheFolderFitsAPlatformsRules() {
        Path copy = dir.resolve("copy");
        ClientProcess.command("cp", "-RP", Helm.CHART.toString(), copy.toString())
                .output();
        Path values = Folders.write(dir.resolve("values.yaml"), """
                openShift: true
                podSecurityContext: {supplementalGroups: [7]}
                containerSecurityContext: {readOnlyRootFilesystem: false}
                serviceAccount: {annotations: {cloud/role: tier}}
                initContainers: [{name: plugins, image: plugins}]
                external: {type: LoadBalancer, host: 'k{id}.test', sourceRanges: [192.0.2.0/24], acceptUnauthenticated: true}
                monitoring: {podMonitor: true, rules: true, loginSecret: metrics}
                update: {waitSeconds: 3600}
                services: {replicas: 2, roles: [http], resources: {limits: {memory: 512Mi}}}
                """);

        assertThat(Helm.command(dir, copy, List.of("template", "--values", values.toString()), List.of())
                        .output())
                .contains("supplementalGroups", "readOnlyRootFilesystem: false", "cloud/role: tier", "image: plugins")
                .contains("loadBalancerSourceRanges: [\"192.0.2.0/24\"]", "alert: OttlaNodeDown")
                .contains("stoppable\", \"3600\"", "terminationGracePeriodSeconds: 3705")
                .contains("name: ottla-services\n", "ottla.roles=http\n", "memory: 512Mi")
                .doesNotContain("10001", "readOnlyRootFilesystem: true");
    }

    @Test
    void rendersTheManualsValuesForABucket() {
        String page = Folders.read(Build.source("docs/kubernetes.md"));
        String[] parts = page.substring(page.indexOf("## Tiered storage")).split("```(yaml)?\n");

        assertThat(template(parts[2]).output())
                .contains("ottla.tier.s3.secret.key=${dir:/etc/ottla/secrets/s3-keys:secret}", "config.providers=dir")
                .contains("mountPath: /etc/ottla/secrets/s3-keys");
        assertThat(template(parts[4]).output())
                .contains("eks.amazonaws.com/role-arn: ROLE_ARN", "ottla.tier.s3.credentials=chain");
    }

    @Test
    void hasTheAlertRulesOfTheManualForTheJobOfItsPodMonitor() {
        List<String> rules = Folders.read(Build.source("docs/alerts.yml"))
                .lines()
                .map(line ->
                        line.replace("job=\"ottla\"", "job=\"default/ottla\"").strip())
                .toList();

        String rendered = template("monitoring: {podMonitor: true, rules: true, loginSecret: metrics}")
                .output();

        assertThat(rendered.lines().map(String::strip)).containsSequence(rules);
        assertThat(rendered).contains("targetLabel: job, replacement: \"default/ottla\"");
        assertThat(rendered).contains("scheme: https", "secret: {name: \"ottla-key\", key: ca.pem}");
    }

    @Test
    void preStopAsksUntilTheNodeMayStop() throws IOException {
        assertThat(preStop(3, 600)).isEqualTo("exit 0 after 3 calls");
    }

    @Test
    void preStopGivesUpAfterItsTimeOrWhenItIsTold() throws IOException {
        assertThat(preStop(100, 0)).isEqualTo("exit 1 after 2 calls");

        Folders.write(dir.resolve("stop-now"), "");
        assertThat(preStop(100, 600)).isEqualTo("exit 1 after 2 calls");
    }

    @Test
    void preStopDoesNotWaitForAFrozenNode() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            String url = "http://127.0.0.1:" + silent.getLocalPort() + "/health/stoppable";
            String script = Helm.CHART.resolve("files/pre-stop.sh").toString();

            assertThat(ClientProcess.command(
                                    "bash",
                                    script,
                                    url,
                                    "1",
                                    dir.resolve("stop-now").toString())
                            .run()
                            .exitCode())
                    .isZero();
        }
    }

    private String preStop(int callsUntilStoppable, int seconds) throws IOException {
        AtomicInteger calls = new AtomicInteger();
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/", exchange -> {
            exchange.sendResponseHeaders(calls.incrementAndGet() < callsUntilStoppable ? 503 : 200, -1);
            exchange.close();
        });
        node.start();
        try {
            String url = "http://127.0.0.1:" + node.getAddress().getPort() + "/health/stoppable";
            String script = Helm.CHART.resolve("files/pre-stop.sh").toString();
            int code = ClientProcess.command(
                            "bash",
                            script,
                            url,
                            String.valueOf(seconds),
                            dir.resolve("stop-now").toString())
                    .run()
                    .exitCode();
            return "exit " + code + " after " + calls + " calls";
        } finally {
            node.stop(0);
        }
    }

    private ClientProcess template(String valuesFile, String... values) {
        Path file = Folders.write(dir.resolve("values.yaml"), valuesFile);
        return Helm.command(
                dir,
                Helm.CHART,
                List.of("template", "--namespace", "default", "--values", file.toString()),
                List.of(values));
    }
}

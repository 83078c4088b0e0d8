package io.ottla.multinode.kubernetes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.Requirement;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real promtool runs the alert rules over series with one sample a minute. */
@Tag("system")
@Tag("part:packaging")
class AlertRulesIT {
    private static final Path RULES = Build.source("docs/alerts.yml");
    private static final String UP = series("ottla", "up{} 1+0x300");

    @TempDir
    private Path dir;

    @Test
    void everyRuleFiresForItsJobAndForNoOther() {
        List<String> all = find("alert: (?!OttlaNoNodes)(\\w+)");

        assertPasses(
                scenario(allWrong("ottla") + allWrong("kafka"), firing(40, all.toArray(String[]::new))),
                scenario(UP + allWrong("kafka"), firing(40)),
                scenario(allWrong("kafka"), firing(2, "OttlaNoNodes")));
    }

    @Test
    void diskAlertsComeBeforeTheDiskIsFull() {
        assertPasses(
                // Full after 100 minutes.
                scenario(
                        disk("1000-10x100"),
                        firing(45),
                        firing(55, "OttlaDiskFillsUp"),
                        firing(82, "OttlaDiskFillsUp", "OttlaDiskAlmostFull")),
                // Full after 10 minutes.
                scenario(
                        disk("1000+0x20 1000-95x10"),
                        firing(20),
                        firing(30, "OttlaDiskFillsUp", "OttlaDiskAlmostFull")),
                // Too slow for a prediction.
                scenario(disk("149-0.01x30"), firing(20, "OttlaDiskFillsUp")),
                scenario(disk("99-0.01x30"), firing(20, "OttlaDiskFillsUp", "OttlaDiskAlmostFull")),

                // As tiered topics keep it.
                scenario(disk("250+0x60"), firing(60)));
    }

    @Test
    void aQueueWithoutWorkersPagesOnceAlsoIfItsSeriesAreOmitted() {
        String problem = series("ottla", "ottla_problems{severity=\"critical\",kind=\"queue\",} 1+0x30");
        String omitted = series("ottla", "ottla_metrics_omitted{kind=\"groups\",} 1+0x30");

        assertPasses(
                scenario(backlog(0, "7+0x30") + problem, firing(5, "OttlaQueueWithoutWorkers")),
                scenario(backlog(2, "7+0x30"), firing(10, "OttlaQueueWithoutWorkers")),
                scenario(backlog(2, "7+1x30"), firing(20)),
                scenario(UP + problem + omitted, firing(3, "OttlaCriticalProblem")));
    }

    private static String allWrong(String job) {
        String fixed = """
                up{} 0+0x40
                ottla_scheduled_undeliverable_records{} 1+0x40
                ottla_scheduled_late_seconds{} 600+0x40
                kafka_controller_kafkacontroller_activecontrollercount{} 0+0x40
                kafka_controller_kafkacontroller_fencedbrokercount{} 1+0x40
                kafka_controller_kafkacontroller_offlinepartitionscount{} 1+0x40
                kafka_controller_controllerstats_uncleanleaderelections_total{} 0+1x40
                kafka_server_replicamanager_underminisrpartitioncount{} 1+0x40
                kafka_server_replicamanager_underreplicatedpartitions{} 1+0x40
                kafka_log_logmanager_offlinelogdirectorycount{} 1+0x40
                kafka_server_replicamanager_produceridcount{} 1000001+0x40
                kafka_server_replicamanager_partitionswithlatetransactionscount{} 1+0x40
                kafka_cluster_partition_laststableoffsetlag{topic="orders",partition="0",} 1+1x40
                kafka_consumergroup_lag_sum{consumergroup="zeta",topic="orders",} 10001+0x40
                ottla_queue_jobs_dropped_total{consumergroup="zeta",topic="jobs",cause="rejected",} 0+1x40
                ottla_queue_dead_letters{consumergroup="zeta",topic="jobs",} 1+0x40
                ottla_queue_jobs_oldest_age_seconds{consumergroup="zeta",topic="jobs",} 901+60x40
                ottla_queue_jobs_waiting{consumergroup="zeta",topic="jobs",} 55+0x40
                ottla_disk_size_bytes{} 1000+0x40
                ottla_disk_free_bytes{} 50+0x40
                ottla_problems{severity="critical",kind="connector",} 1+0x40
                ottla_problems{severity="warning",kind="lag",} 1+0x40
                ottla_mirror_left_behind_records{} 1+0x40
                ottla_tier_lag_seconds{} 1801+0x40
                ottla_tier_unstored_seconds{} 7201+0x40
                ottla_backup_lag_seconds{} 3601+0x40
                ottla_tier_blocked_partitions{reason="damaged",} 1+0x40
                ottla_balance_unmet{goal="racks",} 1+0x40
                ottla_certificate_expiry_timestamp_seconds{role="presented",use="http",} 86400+0x40
                ottla_certificate_expiry_timestamp_seconds{role="trusted",use="http",} 86400+0x40
                ottla_certificate_expiry_timestamp_seconds{role="trusted",use="link east",} 86400+0x40
                ottla_metrics_omitted{kind="topics",} 1+0x40
                process_open_fds{} 900+0x40
                process_max_fds{} 1000+0x40
                """;
        Stream<String> warnings =
                find("kind=(\"\\w+\")").stream().map(kind -> "ottla_warnings{kind=" + kind + ",} 1+0x40");
        return Stream.concat(fixed.lines(), warnings)
                .map(line -> series(job, line))
                .collect(joining());
    }

    /** A queue whose oldest job is two days old. */
    private static String backlog(int members, String startOffsets) {
        String jobs = "{consumergroup=\"zeta\",topic=\"jobs\",} ";
        return UP
                + Stream.of(
                                "ottla_queue_jobs_oldest_age_seconds" + jobs + "172800+60x30",
                                "ottla_queue_jobs_waiting" + jobs + "55+0x30",
                                "ottla_queue_jobs_held" + jobs + "0+0x30",
                                "ottla_queue_jobs_delayed" + jobs + "0+0x30",
                                "kafka_consumergroup_current_offset" + jobs + startOffsets,
                                "kafka_consumergroup_members{consumergroup=\"zeta\",} " + members + "+0x30")
                        .map(line -> series("ottla", line))
                        .collect(joining());
    }

    /** A disk of 1,000 bytes with this free space. */
    private static String disk(String free) {
        return UP
                + series("ottla", "ottla_disk_size_bytes{} 1000+0x300")
                + series("ottla", "ottla_disk_free_bytes{} " + free);
    }

    private static String series(String job, String line) {
        return "{series: '" + line.replace("} ", "job=\"" + job + "\"}', values: '") + "'},";
    }

    /** Exactly these alerts fire at that minute, all for Ottla's job. */
    private static String firing(int minute, String... alerts) {
        String samples = Stream.of(alerts)
                .map(alert -> "{labels: '{alertname=\"" + alert + "\",job=\"ottla\"}', value: 1}")
                .collect(joining(","));
        return "{expr: 'group by (alertname, job) (ALERTS{alertstate=\"firing\"})', eval_time: %dm, exp_samples: [%s]}"
                .formatted(minute, samples);
    }

    private static String scenario(String series, String... expectations) {
        return "{interval: 1m, input_series: [" + series + "], promql_expr_test: [" + String.join(",", expectations)
                + "]}";
    }

    private void assertPasses(String... scenarios) {
        Requirement.program("promtool");
        Path file = Folders.write(
                dir.resolve("test.yml"),
                "rule_files: ['" + RULES + "']\ntests: [" + String.join(",", scenarios) + "]\n");

        ClientProcess.Result result = ClientProcess.command("promtool", "test", "rules", file.toString())
                .run();

        assertThat(result.exitCode()).as(result.story()).isZero();
    }

    private static List<String> find(String regex) {
        return Pattern.compile(regex)
                .matcher(Folders.read(RULES))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}

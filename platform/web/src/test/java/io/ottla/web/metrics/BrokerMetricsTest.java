package io.ottla.web.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BrokerMetricsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "kafka_server_brokertopicmetrics_messagesin_total 101.0",
                "kafka_server_brokertopicmetrics_messagesin_total{topic=\"t0\"} 11.0",
                "kafka_server_brokertopicmetrics_bytesin_total 102.0",
                "kafka_server_brokertopicmetrics_bytesin_total{topic=\"t0\"} 12.0",
                "kafka_server_brokertopicmetrics_bytesout_total 103.0",
                "kafka_server_brokertopicmetrics_bytesout_total{topic=\"t0\"} 13.0",
                "kafka_server_brokertopicmetrics_bytesrejected_total 104.0",
                "kafka_server_brokertopicmetrics_totalproducerequests_total 105.0",
                "kafka_server_brokertopicmetrics_totalfetchrequests_total 106.0",
                "kafka_server_brokertopicmetrics_failedproducerequests_total 107.0",
                "kafka_server_brokertopicmetrics_failedfetchrequests_total 108.0",
                "kafka_server_brokertopicmetrics_replicationbytesin_total 210.0",
                "kafka_server_brokertopicmetrics_replicationbytesout_total 211.0",
                "kafka_server_replicamanager_partitioncount 201.0",
                "kafka_server_replicamanager_leadercount 202.0",
                "kafka_server_replicamanager_underreplicatedpartitions 203.0",
                "kafka_server_replicamanager_underminisrpartitioncount 204.0",
                "kafka_server_replicamanager_atminisrpartitioncount 205.0",
                "kafka_server_replicamanager_offlinereplicacount 206.0",
                "kafka_server_replicamanager_reassigningpartitions 207.0",
                "kafka_server_replicamanager_isrshrinks_total 208.0",
                "kafka_server_replicamanager_isrexpands_total 209.0",
                "kafka_controller_kafkacontroller_activecontrollercount 1.0",
                "kafka_controller_kafkacontroller_globaltopiccount 301.0",
                "kafka_controller_kafkacontroller_globalpartitioncount 302.0",
                "kafka_controller_kafkacontroller_offlinepartitionscount 303.0",
                "kafka_controller_kafkacontroller_preferredreplicaimbalancecount 304.0",
                "kafka_controller_kafkacontroller_activebrokercount 305.0",
                "kafka_controller_kafkacontroller_fencedbrokercount 306.0",
                "ottla_self_healing_paused 1.0",
                "kafka_controller_controllerstats_uncleanleaderelections_total 307.0",
                "kafka_brokers 305.0",
                "ottla_warnings{kind=\"compaction\"} 1001.0",
                "kafka_log_logcleanermanager_uncleanable_partitions_count{logdirectory=\"/logs\"} 1002.0",
                "kafka_server_replicafetchermanager_failedpartitionscount{clientid=\"Replica\"} 1003.0",
                "kafka_network_requestmetrics_requests_total{request=\"Produce\"} 401.0",
                "kafka_network_requestmetrics_errors_total{error=\"NONE\",request=\"Produce\"} 402.0",
                "kafka_network_requestmetrics_errors_total{error=\"NOT_LEADER_OR_FOLLOWER\",request=\"Produce\"} 403.0",
                "kafka_network_requestmetrics_totaltimems_count{request=\"Produce\"} 404",
                "kafka_network_requestmetrics_totaltimems_sum{request=\"Produce\"} 405.0",
                "kafka_network_requestmetrics_totaltimems{request=\"Produce\",quantile=\"0.5\"} 1.5",
                "kafka_network_requestmetrics_totaltimems{request=\"Produce\",quantile=\"0.95\"} 2.5",
                "kafka_network_requestmetrics_totaltimems{request=\"Produce\",quantile=\"0.99\"} 3.5",
                "kafka_network_requestmetrics_totaltimems{request=\"Produce\",quantile=\"0.999\"} 4.5",
                "kafka_server_socket_server_metrics_connection_count{listener=\"PLAINTEXT\"} 501.0",
                "kafka_server_socket_server_metrics_connection_creation_total 502.0",
                "kafka_server_socket_server_metrics_failed_authentication_total{listener=\"SSL\"} 504.0",
                "ottla_quota_throttled_total{client_id=\"app\",quota=\"producer_byte_rate\",user=\"alice\"} 3.0",
                "kafka_network_requestchannel_requestqueuesize 503.0",
                "kafka_log_logmanager_offlinelogdirectorycount 601.0",
                "ottla_disk_free_bytes{logdirectory=\"/data\"} 604.0",
                "ottla_disk_fsyncs_total{kind=\"shared\",logdirectory=\"/data\"} 606.0",
                "ottla_disk_fsync_seconds_total{kind=\"shared\",logdirectory=\"/data\"} 6.5",
                "ottla_tier_unstored_seconds 1.325",
                "ottla_backup_lag_seconds 1.326",
                "ottla_disk_size_bytes{logdirectory=\"/data\"} 605.0",
                "kafka_log_log_size{partition=\"7\",topic=\"t0\"} 701.0",
                "kafka_log_log_numlogsegments{partition=\"7\",topic=\"t0\"} 702.0",
                "kafka_log_log_logstartoffset{partition=\"7\",topic=\"t0\"} 703.0",
                "kafka_log_log_logendoffset{partition=\"7\",topic=\"t0\"} 704.0",
                "kafka_cluster_partition_laststableoffsetlag{partition=\"7\",topic=\"t0\"} 705.0",
                "kafka_server_replicamanager_produceridcount 216.0",
                "kafka_server_replicamanager_partitionswithlatetransactionscount 217.0",
                "kafka_topic_partition_oldest_offset{partition=\"7\",topic=\"t0\"} 801.0",
                "kafka_topic_partition_current_offset{partition=\"7\",topic=\"t0\"} 802.0",
                "kafka_topic_partition_replicas{partition=\"7\",topic=\"t0\"} 3.0",
                "kafka_topic_partition_in_sync_replica{partition=\"7\",topic=\"t0\"} 2.0",
                "kafka_topic_partition_under_replicated_partition{partition=\"7\",topic=\"t0\"} 1.0",
                "kafka_coordinator_group_groupmetadatamanager_numgroups 15.0",
                "kafka_coordinator_group_groupmetadatamanager_numgroupsempty 1.0",
                "kafka_coordinator_group_groupmetadatamanager_numgroupsstable 2.0",
                "kafka_coordinator_group_groupmetadatamanager_numgroupspreparingrebalance 3.0",
                "kafka_coordinator_group_groupmetadatamanager_numgroupscompletingrebalance 4.0",
                "kafka_coordinator_group_groupmetadatamanager_numgroupsdead 5.0",
                "kafka_consumergroup_current_offset{consumergroup=\"readers\",partition=\"7\",topic=\"t0\"} 901.0",
                "kafka_consumergroup_lag{consumergroup=\"readers\",partition=\"7\",topic=\"t0\"} 902.0",
                "kafka_server_brokertopicmetrics_totalsharefetchrequests_total 1101.0",
                "kafka_server_brokertopicmetrics_failedshareacknowledgementrequests_total 1104.0",
                "kafka_server_sharesessioncache_sharesessionscount 1105.0",
                "kafka_server_brokertopicmetrics_failedsharefetchrequests_total{topic=\"t0\"} 1121.0",
                "kafka_server_sharegroupmetrics_deadletterqueuefailedproducerequests_total{group=\"work:ers\"} 1126.0",
                "kafka_server_share_coordinator_metrics_write_latency_max 1129.0",
                "kafka_server_sharepartitionmetrics_acquisitionlocktimeout_total{group=\"work:ers\",partition=\"3\",topic=\"t0\"} 1130.0",
                "kafka_server_group_coordinator_metrics_group_completed_rebalance_count 10.0",
                "kafka_server_group_coordinator_metrics_share_group_rebalance_count 12.0",
                "kafka_server_sharegroupmetrics_recordacknowledgements_total{acktype=\"Accept\"} 1108.0",
                "kafka_server_sharepartitionmetrics_acquisitionlocktimeout_total 1109.0",
                "kafka_server_sharegroupmetrics_partitionloadtimems_sum 1111.0",
                "kafka_server_sharegroupmetrics_deadletterqueuerecordcount_count 1112.0",
                "kafka_server_sharepartitionmetrics_inflightmessagecount{group=\"work:ers\",partition=\"3\",topic=\"t0\"} 1115.0",
                "kafka_server_group_coordinator_metrics_group_count{protocol=\"share\"} 7.0",
                "kafka_server_group_coordinator_metrics_streams_group_count{state=\"NotReady\"} 9.0",
                "ottla_share_records_held{group=\"work:ers\",partition=\"3\",topic=\"t0\"} 1117.0",
                "kafka_server_kafkaserver_brokerstate 3.0",
                "kafka_broker_info{address=\"host:9092\",id=\"4\"} 1",
                "kafka_topic_partitions{topic=\"t0\"} 308.0",
                "kafka_topic_partition_leader{partition=\"7\",topic=\"t0\"} 4.0",
                "kafka_topic_partition_leader_is_preferred{partition=\"7\",topic=\"t0\"} 0.0",
                "kafka_cluster_partition_replicascount{partition=\"7\",topic=\"t0\"} 3.0",
                "kafka_cluster_partition_insyncreplicascount{partition=\"7\",topic=\"t0\"} 2.0",
                "kafka_cluster_partition_underreplicated{partition=\"7\",topic=\"t0\"} 1.0",
                "kafka_cluster_partition_underminisr{partition=\"7\",topic=\"t0\"} 0.0",
                "kafka_cluster_partition_atminisr{partition=\"7\",topic=\"t0\"} 1.0",
                "kafka_consumergroup_members{consumergroup=\"readers\"} 6.0",
                "kafka_consumergroup_current_offset_sum{consumergroup=\"readers\",topic=\"t1\"} 3.0",
                "kafka_consumergroup_lag_sum{consumergroup=\"readers\",topic=\"t1\"} 30.0",
                "kafka_server_replicafetchermanager_maxlag{clientid=\"Replica\"} 212.0",
                "kafka_server_kafkaserver_linux_disk_read_bytes 602.0",
                "kafka_server_kafkaserver_linux_disk_write_bytes 603.0",
                "kafka_server_raftmetrics_current_state{current_state=\"follower\"} 1.0",
                "kafka_server_raftmetrics_current_leader 51.0",
                "kafka_server_raftmetrics_current_epoch 52.0",
                "kafka_server_raftmetrics_high_watermark 53.0",
                "kafka_server_raftmetrics_log_end_offset 54.0",
                "ottla_metrics_omitted{kind=\"topics\"} 0.0",
            })
    void usesTheNamesThatBoardsUse(String line) {
        assertThat(scrape(FixedStats.ofActiveController(2), Scrapes.WIDE_LIMITS))
                .contains(line);
    }

    @Test
    void reportsZerosWhereTheControllerIsNotActive() {
        List<String> lines = scrape(FixedStats.ofOrdinaryNode(), Scrapes.WIDE_LIMITS);

        assertThat(lines)
                .contains("kafka_controller_kafkacontroller_activecontrollercount 0.0")
                .contains("kafka_controller_kafkacontroller_offlinepartitionscount 0.0")
                .noneMatch(line -> line.startsWith("kafka_brokers "));
    }

    @Test
    void leavesOutALagItDoesNotKnow() {
        assertThat(scrape(FixedStats.ofOrdinaryNode(), Scrapes.WIDE_LIMITS))
                .contains(
                        "kafka_consumergroup_current_offset{consumergroup=\"readers\",partition=\"8\",topic=\"t0\"} 903.0")
                .noneMatch(line -> line.startsWith("kafka_consumergroup_lag_sum") && line.contains("\"t0\""))
                .noneMatch(line -> line.startsWith("kafka_consumergroup_lag") && line.contains("partition=\"8\""));
    }

    @Test
    void keepsTheFirstNamesWhenThereAreTooMany() {
        List<String> lines = scrape(FixedStats.ofActiveController(9), new SeriesLimits(2, 3, 1));

        assertThat(lines)
                .filteredOn(line -> line.startsWith("kafka_server_brokertopicmetrics_messagesin_total{"))
                .extracting(BrokerMetricsTest::topic)
                .containsExactly("t0", "t1");
        assertThat(lines)
                .filteredOn(line -> line.startsWith("kafka_log_log_size{"))
                .extracting(BrokerMetricsTest::topic)
                .containsExactly("t0", "t1", "t2");
        assertThat(lines)
                .contains("ottla_metrics_omitted{kind=\"topics\"} 7.0")
                .contains("ottla_metrics_omitted{kind=\"replicas\"} 6.0")
                .contains("ottla_metrics_omitted{kind=\"partitions\"} 6.0")
                .contains("ottla_metrics_omitted{kind=\"group_offsets\"} 3.0")
                .contains("kafka_consumergroup_current_offset_sum{consumergroup=\"readers\",topic=\"t0\"} 1804.0")
                .contains("kafka_server_brokertopicmetrics_messagesin_total 101.0");
    }

    private static String topic(String line) {
        return line.replaceAll(".*topic=\"([^\"]*)\".*", "$1");
    }

    private static List<String> scrape(BrokerStats stats, SeriesLimits limits) {
        return Scrapes.lines(stats, limits);
    }
}

package io.ottla.web.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Prometheus' client names the metrics of the JVM and the process. A newer client must not rename those that are released. */
class JvmMetricsTest {
    /** The name of a series, its labels and its type. */
    private static final String RELEASED = """
            jvm_buffer_pool_capacity_bytes{pool} gauge
            jvm_buffer_pool_used_buffers{pool} gauge
            jvm_buffer_pool_used_bytes{pool} gauge
            jvm_classes_currently_loaded gauge
            jvm_classes_loaded_total counter
            jvm_classes_unloaded_total counter
            jvm_compilation_time_seconds_total counter
            jvm_gc_collection_seconds_count{gc} summary
            jvm_gc_collection_seconds_sum{gc} summary
            jvm_memory_committed_bytes{area} gauge
            jvm_memory_init_bytes{area} gauge
            jvm_memory_max_bytes{area} gauge
            jvm_memory_objects_pending_finalization gauge
            jvm_memory_pool_collection_committed_bytes{pool} gauge
            jvm_memory_pool_collection_init_bytes{pool} gauge
            jvm_memory_pool_collection_max_bytes{pool} gauge
            jvm_memory_pool_collection_used_bytes{pool} gauge
            jvm_memory_pool_committed_bytes{pool} gauge
            jvm_memory_pool_init_bytes{pool} gauge
            jvm_memory_pool_max_bytes{pool} gauge
            jvm_memory_pool_used_bytes{pool} gauge
            jvm_memory_used_bytes{area} gauge
            jvm_runtime_info{runtime,vendor,version} gauge
            jvm_threads_current gauge
            jvm_threads_daemon gauge
            jvm_threads_deadlocked gauge
            jvm_threads_deadlocked_monitor gauge
            jvm_threads_peak gauge
            jvm_threads_started_total counter
            jvm_threads_state{state} gauge
            process_cpu_seconds_total counter
            process_max_fds gauge
            process_open_fds gauge
            process_resident_memory_bytes gauge
            process_start_time_seconds gauge
            process_virtual_memory_bytes gauge
            """;

    @Test
    @EnabledOnOs(OS.LINUX)
    void releasedSeriesKeepTheirNamesLabelsAndTypes() {
        List<String> shown = new ArrayList<>();
        String type = "";
        for (String line : Scrapes.lines(FixedStats.ofActiveController(1), Scrapes.WIDE_LIMITS)) {
            int lastWord = line.lastIndexOf(' ');
            if (line.startsWith("# TYPE")) {
                type = line.substring(lastWord);
            } else if (line.startsWith("jvm_") || line.startsWith("process_")) {
                shown.add(line.substring(0, lastWord).replaceAll("=\"[^\"]*\"", "") + type);
            }
        }

        assertThat(shown).containsAll(RELEASED.lines().toList());
    }
}

package io.ottla.web.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.web.RunningFront;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.net.http.HttpResponse;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class MetricsRoutesTest {
    private static final Executor SAME_THREAD = Runnable::run;

    @Test
    void speaksPrometheusTextByDefault() throws Exception {
        try (RunningFront front = front(MetricsRoutesTest::registry)) {
            HttpResponse<String> answer = front.get("/metrics");

            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValue("Content-Type").orElseThrow())
                    .isEqualToIgnoringCase("text/plain; version=0.0.4; charset=utf-8");
            assertThat(answer.body())
                    .contains("# TYPE kafka_server_brokertopicmetrics_messagesin_total counter")
                    .contains("jvm_threads_current");
        }
    }

    @Test
    void speaksOpenMetricsToThoseWhoAsk() throws Exception {
        try (RunningFront front = front(MetricsRoutesTest::registry)) {
            HttpResponse<String> answer = front.get(
                    "/metrics",
                    "Accept",
                    "application/vnd.google.protobuf;q=0.7,application/openmetrics-text;version=1.0.0;q=0.6,*/*;q=0.2");

            assertThat(answer.headers().firstValue("Content-Type").orElseThrow())
                    .isEqualToIgnoringCase("application/openmetrics-text; version=1.0.0; charset=utf-8");
            assertThat(answer.body())
                    .contains("# TYPE kafka_server_brokertopicmetrics_messagesin counter")
                    .endsWith("# EOF\n");
        }
    }

    @Test
    void showsWhatPartsHaveCounted() throws Exception {
        MultiCollector part = () ->
                new Families().counter("connect_tasks_started", "Tasks.", 3).all();
        try (RunningFront front =
                front(() -> NodeMetrics.registry(FixedStats.ofActiveController(2), Scrapes.WIDE_LIMITS, part))) {
            assertThat(front.get("/metrics").body()).contains("connect_tasks_started_total 3.0");
        }
    }

    @Test
    void makesTheRegistryOnceAndNotBeforeTheFirstScrape() throws Exception {
        AtomicInteger made = new AtomicInteger();
        Supplier<PrometheusRegistry> counting = () -> {
            made.incrementAndGet();
            return registry();
        };
        try (RunningFront front = front(counting)) {
            front.get("/elsewhere");
            assertThat(made).hasValue(0);
            front.get("/metrics");
            front.get("/metrics");
            assertThat(made).hasValue(1);
        }
    }

    @Test
    void triesAgainWhenTheRegistryCouldNotBeMade() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        Supplier<PrometheusRegistry> failingOnce = () -> {
            if (attempts.incrementAndGet() == 1) {
                throw new IllegalStateException("secret detail");
            }
            return registry();
        };
        try (RunningFront front = front(failingOnce)) {
            HttpResponse<String> failed = front.get("/metrics");
            assertThat(failed.statusCode()).isEqualTo(500);
            assertThat(failed.body()).doesNotContain("secret");
            assertThat(front.get("/metrics").statusCode()).isEqualTo(200);
        }
    }

    private static RunningFront front(Supplier<PrometheusRegistry> registry) throws Exception {
        return RunningFront.serving(new MetricsRoutes(registry, SAME_THREAD));
    }

    private static PrometheusRegistry registry() {
        return NodeMetrics.registry(FixedStats.ofActiveController(2), Scrapes.WIDE_LIMITS);
    }
}

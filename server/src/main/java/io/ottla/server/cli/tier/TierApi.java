package io.ottla.server.cli.tier;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.JsonService;
import io.ottla.tiernode.job.JobReport;
import io.ottla.tiernode.status.TierStatus;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Calls a node's endpoints for tiered storage. */
public record TierApi(JsonService service) {
    public static final String NAME = "node with tiered storage";
    private static final long FIRST_PAUSE_MS = 20;
    private static final long LONGEST_PAUSE_MS = 1_000;

    public TierStatus status(@Nullable String topic) {
        return send("GET", "/tier/status" + parameter("topic", topic).replace('&', '?'), TierStatus.class);
    }

    /** Begins a job and waits for its end, however long that takes. Returns a report with all its lines. */
    JobReport run(String path, Consumer<JobReport> progress) {
        List<JobReport.Line> lines = new ArrayList<>();
        JobReport part = send("POST", path, JobReport.class);
        for (long pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(LONGEST_PAUSE_MS, pauseMs * 3 / 2)) {
            lines.addAll(part.lines());
            progress.accept(part);
            if (part.finished()) {
                return new JobReport(part.id(), part.partitions(), lines, true, part.failed());
            }
            if (part.lines().isEmpty()) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs));
            }
            part = send("GET", "/tier/jobs/" + part.id() + "?from=" + lines.size(), JobReport.class);
        }
    }

    static String parameter(String name, @Nullable String value) {
        return value == null ? "" : "&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private <T> T send(String method, String path, Class<T> type) {
        try {
            return TierStatus.MAPPER.readValue(service.send(method, path, ""), type);
        } catch (JsonProcessingException e) {
            throw new CommandFailure("what answers at " + service.url() + " is not a " + NAME, e);
        }
    }
}

package io.ottla.actors.controller;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.Uuid;

/** A broker's logs of partitions without a leader (safety rule M13). It is sent only in answer to {@link BrokerLink.AskLogs}. */
public record LogsReported(int brokerId, UUID incarnation, List<Log> logs) implements Controller.Report {
    /** The most logs in one message. */
    public static final int MAX_LOGS = 100;

    /**
     * One replica's log. It does not change while the partition stays in this leader epoch.
     *
     * @param history empty if the replica is offline
     */
    public record Log(Uuid topicId, int partition, int leaderEpoch, Optional<LogHistory> history) {}
}

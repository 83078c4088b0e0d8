package io.ottla.storage.directory;

import io.ottla.storage.segment.Deletion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves duplicate logs of a partition. They result from a crash during a move, or from a log directory that returns
 * after the partition was moved or recreated. The log with the higher move number is used, or else the longer one.
 * The other is deleted only if it is the source of that move, and does not end later (safety rule R12).
 */
public final class SecondLogs {
    private static final Logger LOG = LoggerFactory.getLogger(SecondLogs.class);

    private SecondLogs() {}

    /** Resolves the duplicates in these directories, which have just been opened. Returns the deletions of their files. */
    public static List<Deletion> remove(List<LogDirectory> directories) {
        Map<TopicIdPartition, List<Found>> byPartition = new HashMap<>();
        for (LogDirectory directory : directories) {
            for (FoundLog log : directory.found()) {
                byPartition
                        .computeIfAbsent(new TopicIdPartition(log.topicId(), log.partition()), _ -> new ArrayList<>())
                        .add(new Found(directory, log));
            }
        }
        List<Deletion> deletions = new ArrayList<>();
        byPartition.values().stream().filter(found -> found.size() > 1).forEach(found -> resolve(found, deletions));
        return deletions;
    }

    private record Found(LogDirectory directory, FoundLog log) {
        long number() {
            return directory.futures().number(log.path());
        }

        long endOffset() {
            return directory.endOffsetOf(log);
        }
    }

    private static void resolve(List<Found> found, List<Deletion> deletions) {
        List<Found> others = new ArrayList<>(found);
        Found newest =
                Collections.max(found, Comparator.comparingLong(Found::number).thenComparingLong(Found::endOffset));
        others.remove(newest);
        for (Found other : others) {
            if (other.number() < newest.number()
                    && other.endOffset() <= newest.endOffset()
                    && newest.directory.futures().continuesOneIn(other.directory, newest.log.path())) {
                LOG.info("{} has been moved to {}; deleting the old copy", other.log.path(), newest.log.path());
                deletions.add(other.directory.deleteFound(other.log));
            } else {
                LOG.error(
                        "{} ends at offset {}, and {} holds the same partition up to offset {}; using the first",
                        newest.log.path(),
                        newest.endOffset(),
                        other.log.path(),
                        other.endOffset());
                other.directory.setAside(other.log);
            }
        }
    }
}

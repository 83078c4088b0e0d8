package io.ottla.admin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * How the change of one setting loses data.
 *
 * @param loses compares the value in force with the next one
 */
record SettingLoss(String words, BiPredicate<String, String> loses) {
    private static final String GONE = " are deleted for good";
    private static final String DROPPED = "Jobs that fail are dropped, and so are the dead letters that still wait";

    /** By the names of topics' settings, and of those that topics do not have. */
    private static final Map<String, SettingLoss> BY_NAME = Map.ofEntries(
            lower("retention.ms", "Records older than the new limit"),
            lower("retention.bytes", "The oldest records of partitions above the new limit"),
            Map.entry(
                    "cleanup.policy",
                    new SettingLoss(
                            "Records that the new policy does not keep" + GONE,
                            (now, next) -> !policies(now).containsAll(policies(next)))),
            Map.entry(
                    "ottla.retention.by",
                    new SettingLoss(
                            "Records whose timestamps are older than the retention" + GONE,
                            (now, next) -> !now.equals(next) && next.equals("timestamp"))),
            lower("min.compaction.lag.ms", "Replaced values older than the new limit"),
            lower("delete.retention.ms", "Tombstones older than the new limit"),
            lower("ottla.compaction.versions", "The older values of each key"),
            lower("ottla.backup.retention.ms", "Copies of topics that were deleted before the new limit"),
            lower("ottla.unclaimed.logs.retention.ms", "Logs that were set aside before the new limit"),
            switching("remote.storage.enable", false, "Records that only the store has" + GONE),
            switching(
                    "unclean.leader.election.enable",
                    true,
                    "A partition without a replica in sync gives up the records that its new leader lacks"),
            switching("ottla.group.share.dead.letters.enable", false, DROPPED),
            Map.entry("errors.deadletterqueue.topic.name", new SettingLoss(DROPPED, (now, next) -> next.isEmpty())));

    /** The brokers' settings that give topics a default, other than the topic's name behind {@code log.}. */
    private static final Map<String, String> OF_TOPICS = Map.of(
            "log.cleaner.min.compaction.lag.ms", "min.compaction.lag.ms",
            "log.cleaner.delete.retention.ms", "delete.retention.ms");

    /** Empty if no value of this setting loses data. */
    static Optional<SettingLoss> of(String name) {
        String ofTopic = OF_TOPICS.getOrDefault(name, name.replaceFirst("^log[.]", ""));
        String reach = ofTopic.equals(name) ? "." : ", in every topic without its own " + ofTopic + ".";
        return Optional.ofNullable(BY_NAME.get(ofTopic)).map(loss -> new SettingLoss(loss.words + reach, loss.loses));
    }

    /** Whether this change loses data. Where a value is unknown it may, unless the next one keeps everything. */
    boolean isCausedBy(Optional<String> now, Optional<String> next) {
        return next.isEmpty()
                || now.map(value -> loses.test(value.strip(), next.get().strip()))
                        .orElseGet(() -> !next.get().strip().equals("-1"));
    }

    private static Map.Entry<String, SettingLoss> lower(String name, String what) {
        return Map.entry(name, new SettingLoss(what + GONE, (now, next) -> limit(next) < limit(now)));
    }

    private static Map.Entry<String, SettingLoss> switching(String name, boolean to, String words) {
        return Map.entry(
                name,
                new SettingLoss(
                        words, (now, next) -> Boolean.parseBoolean(now) != to && next.equalsIgnoreCase("" + to)));
    }

    /** A negative number is no limit. The broker refuses what is no number. */
    private static long limit(String value) {
        try {
            long number = Long.parseLong(value);
            return number < 0 ? Long.MAX_VALUE : number;
        } catch (NumberFormatException refusedLater) {
            return Long.MAX_VALUE;
        }
    }

    private static List<String> policies(String list) {
        return Stream.of(list.split(","))
                .map(String::strip)
                .filter(policy -> !policy.isEmpty())
                .toList();
    }
}

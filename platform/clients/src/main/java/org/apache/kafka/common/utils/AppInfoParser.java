package org.apache.kafka.common.utils;

/** Connect's 4.3 libraries and plugins read their version here. kafka-clients 4.4 has moved the class. */
public final class AppInfoParser {
    private AppInfoParser() {}

    /** The version of kafka-clients. */
    public static String getVersion() {
        return org.apache.kafka.common.utils.internals.AppInfoParser.getVersion();
    }

    /** The commit of kafka-clients. */
    public static String getCommitId() {
        return org.apache.kafka.common.utils.internals.AppInfoParser.getCommitId();
    }
}

package io.ottla.parts.worker;

import java.security.Security;

/**
 * How long a node and its workers remember what a name resolved to. A node keeps its name and gets another IP address at each restart of its
 * pod, and the JVM's default of 30 s would keep it out of the cluster for so long. Akka's own cache is off ({@code ottla.conf}).
 */
public final class NameCache {
    private static final String FOUND_SECONDS = "networkaddress.cache.ttl";
    private static final String NOT_FOUND_SECONDS = "networkaddress.cache.negative.ttl";

    private NameCache() {}

    /** Must run before the first look-up. A value that the user has set for the JVM stays. */
    public static void shorten() {
        if (System.getProperty("sun.net.inetaddr.ttl") == null && Security.getProperty(FOUND_SECONDS) == null) {
            Security.setProperty(FOUND_SECONDS, "2");
        }
        // The JDK's own java.security sets this one to 10, so that value does not count as the user's.
        if ("10".equals(Security.getProperty(NOT_FOUND_SECONDS))) {
            Security.setProperty(NOT_FOUND_SECONDS, "1");
        }
    }
}

package io.ottla.actors.access;

import io.ottla.limits.LineLimit;
import java.time.Duration;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.internals.SecurityUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs authorization decisions under Kafka's logger name and in its format: denied at INFO, allowed at DEBUG. */
final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.authorizer.logger");

    /** Clients choose names, and must not be able to forge lines with them. */
    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("\\p{Cc}");

    /** A name may have 32 KiB. */
    private static final int MAX_NAME_CHARS = 1_000;

    /** For each principal. One request can cause a million denials. */
    private static final int DENIALS_PER_SECOND = 100;

    private static final LineLimit DENIALS = new LineLimit(DENIALS_PER_SECOND, Duration.ofSeconds(1));

    private AuditLog() {}

    static void write(Caller caller, Operation operation, Resource resource, String api, Ruling ruling) {
        Level level = ruling.allowed() ? Level.DEBUG : Level.INFO;
        if (!LOG.isEnabledForLevel(level)) {
            return;
        }
        LineLimit.Line kind = ruling.allowed()
                ? LineLimit.Line.FULL
                : DENIALS.next(caller.principal().getName(), System.nanoTime());
        if (kind == LineLimit.Line.FULL) {
            LOG.atLevel(level).log(line(caller, operation, resource, api, ruling));
        } else if (kind == LineLimit.Line.NOTICE) {
            LOG.info(
                    "Principal = {} has more than {} denials in this second; the others are not logged",
                    CONTROL_CHARACTERS.matcher(caller.principal().toString()).replaceAll("?"),
                    DENIALS_PER_SECOND);
        }
    }

    static String line(Caller caller, Operation operation, Resource resource, String api, Ruling ruling) {
        String line = "Principal = " + caller.principal() + " is " + (ruling.allowed() ? "Allowed" : "Denied")
                + " operation = " + operation + " from host = "
                + caller.address().getHostAddress()
                + " on resource = " + SecurityUtils.resourceTypeName(resource.type().aclType)
                + ":LITERAL:" + resource.type().aclPrefix
                + resource.name().substring(0, Math.min(resource.name().length(), MAX_NAME_CHARS))
                + " for request = " + api + " with resourceRefCount = 1 based on rule " + ruling.rule()
                + ruling.acl().map(acl -> "(acl=" + acl.binding() + ")").orElse("");
        return CONTROL_CHARACTERS.matcher(line).replaceAll("?");
    }
}

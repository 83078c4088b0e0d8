package io.ottla.coordinators.group.state.share;

import java.util.OptionalInt;

/**
 * The settings of one share group's membership.
 *
 * @param maxSubscriptionBytes the largest description of one member
 * @param heartbeatIntervalMs present if an operator set it; otherwise the coordinator's load decides
 * @param assignmentIntervalMs the least time between two assignments
 */
public record ShareSettings(
        int maxSize,
        int maxSubscriptionBytes,
        int sessionTimeoutMs,
        OptionalInt heartbeatIntervalMs,
        int assignmentIntervalMs) {}

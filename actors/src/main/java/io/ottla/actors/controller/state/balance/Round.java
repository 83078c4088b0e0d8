package io.ottla.actors.controller.state.balance;

import io.ottla.actors.controller.BrokerLink;
import io.ottla.balance.BalanceStatus;
import java.util.List;
import java.util.Map;

/**
 * The result of one round of the balancer.
 *
 * @param directories for each broker, the log directories that replicas shall move to, or be created in when they arrive
 * @param allowances for each broker that takes part in a throttled move, the rates that it adds to its throttle
 * @param busy whether moves run or can start, so that the next round should follow soon
 * @param log what an operator should read in the node's log
 */
public record Round(
        BalanceStatus status,
        BalanceOrders orders,
        Map<Integer, List<BrokerLink.ReplicaDirectory>> directories,
        Map<Integer, BrokerLink.Allowance> allowances,
        boolean busy,
        List<String> log) {}

package io.ottla.benchmarks;

import io.ottla.benchmarks.broker.BackupCost;
import io.ottla.benchmarks.broker.Compaction;
import io.ottla.benchmarks.broker.DurableLoad;
import io.ottla.benchmarks.broker.Failover;
import io.ottla.benchmarks.broker.GroupLoad;
import io.ottla.benchmarks.broker.Idle;
import io.ottla.benchmarks.broker.KeyedLoad;
import io.ottla.benchmarks.broker.NewPartitions;
import io.ottla.benchmarks.broker.OpenLoop;
import io.ottla.benchmarks.broker.Queues;
import io.ottla.benchmarks.broker.Rebalances;
import io.ottla.benchmarks.broker.SecuredBenchmarks;
import io.ottla.benchmarks.broker.StartUp;
import io.ottla.benchmarks.broker.Sustained;
import io.ottla.benchmarks.broker.Tiered;
import io.ottla.benchmarks.broker.Transactions;
import io.ottla.benchmarks.broker.WarmBenchmarks;
import io.ottla.benchmarks.broker.Zones;
import io.ottla.benchmarks.ceilings.Ceilings;
import io.ottla.benchmarks.commands.Commands;
import io.ottla.benchmarks.connect.ConnectBench;
import io.ottla.benchmarks.console.ConsoleBench;
import io.ottla.benchmarks.growth.FourthNode;
import io.ottla.benchmarks.growth.Growth;
import io.ottla.benchmarks.growth.HeldHeap;
import io.ottla.benchmarks.growth.MetadataScale;
import io.ottla.benchmarks.growth.Scale;
import io.ottla.benchmarks.mirror.MirrorBench;
import io.ottla.benchmarks.rest.ContractBench;
import io.ottla.benchmarks.rest.FanOut;
import io.ottla.benchmarks.rest.HttpQueues;
import io.ottla.benchmarks.rest.RestBench;
import io.ottla.benchmarks.rig.Refusal;
import io.ottla.benchmarks.streams.LargeState;
import io.ottla.benchmarks.streams.StreamsBench;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** All benchmarks by name. benchmarks/README.md says what each measures. */
final class Catalogue implements Iterable<String> {
    private static final Map<String, Benchmark> ALL = new LinkedHashMap<>();

    static {
        ALL.put("keyed", KeyedLoad::measure);
        ALL.put("durable", DurableLoad::measure);
        ALL.put("ceilings", Ceilings::measure);
        ALL.put("start", StartUp::oneNode);
        ALL.put("start-three", StartUp::threeNodes);
        ALL.put("throughput", WarmBenchmarks::oneNode);
        ALL.put("replicated", WarmBenchmarks::replicated);
        ALL.put("compression", WarmBenchmarks::compression);
        ALL.put("sustained", Sustained::measure);
        ALL.put("floor", WarmBenchmarks::floor);
        ALL.put("tls", SecuredBenchmarks::tls);
        ALL.put("acls", SecuredBenchmarks::acls);
        ALL.put("steady", OpenLoop::measure);
        ALL.put("idle", Idle::measure);
        ALL.put("failover", Failover::measure);
        ALL.put("balance", FourthNode::measure);
        ALL.put("new-partitions", NewPartitions::measure);
        ALL.put("transactions", Transactions::measure);
        ALL.put("queues", Queues::measure);
        ALL.put("tiered", Tiered::measure);
        ALL.put("backup", BackupCost::measure);
        ALL.put("zones", Zones::measure);
        ALL.put("rebalances", Rebalances::measure);
        ALL.put("idle-groups", GroupLoad::compare);
        ALL.put("compaction", Compaction::measure);
        ALL.put("growth-partitions", Growth::partitions);
        ALL.put("growth-connections", Growth::connections);
        ALL.put("growth-groups", Growth::groups);
        ALL.put("growth-bytes", WarmBenchmarks::recordSizes);
        ALL.put("growth-metadata", MetadataScale::measure);
        ALL.put("held-heap", HeldHeap::measure);
        ALL.put("scale", Scale::measure);
        ALL.put("restart", Scale::compareRestarts);
        ALL.put("commands", Commands::records);
        ALL.put("lists", Commands::lists);
        ALL.put("rest", RestBench::measure);
        ALL.put("fan-out", FanOut::measure);
        ALL.put("http-queues", HttpQueues::measure);
        ALL.put("contracts", ContractBench::measure);
        ALL.put("connect", ConnectBench::measure);
        ALL.put("mirror", MirrorBench::measure);
        ALL.put("streams", StreamsBench::speed);
        ALL.put("streams-large", LargeState::speed);
        ALL.put("streams-restart", LargeState::restart);
        ALL.put("streams-latency", StreamsBench::latency);
        ALL.put("streams-failover", StreamsBench::failover);
        ALL.put("console", ConsoleBench::measure);
    }

    static Benchmark named(String name) {
        Benchmark benchmark = ALL.get(name);
        if (benchmark == null) {
            throw new Refusal("there is no benchmark '" + name + "'; use " + String.join(", ", ALL.keySet()));
        }
        return benchmark;
    }

    @Override
    public Iterator<String> iterator() {
        return ALL.keySet().iterator();
    }
}

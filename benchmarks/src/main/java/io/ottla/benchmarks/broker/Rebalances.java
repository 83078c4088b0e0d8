package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Refusal;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** How long a group of ten members on 60 partitions takes to settle after an eleventh joins or leaves. */
public final class Rebalances {
    private static final int PARTITIONS = 60;
    private static final int MEMBERS = 10;

    private final Clients clients;
    private final String protocol;
    private final Map<Integer, Member> owners = new ConcurrentHashMap<>();
    private final Map<Integer, Long> revokedAtNanos = new ConcurrentHashMap<>();
    private final AtomicLong longestUnownedNanos = new AtomicLong();
    private final AtomicInteger assigned = new AtomicInteger();

    private Rebalances(Clients clients, String protocol) {
        this.clients = clients;
        this.protocol = protocol;
    }

    /** The workloads are the two group protocols. They mostly wait for heartbeats, so they run side by side. */
    public static void measure(Run run) throws Exception {
        for (String product : run.brokers(1)) {
            try (Cluster cluster = run.cluster(product, 1).start()) {
                List<FutureTask<?>> groups = new ArrayList<>();
                for (String protocol : run.workloads("classic", "consumer")) {
                    cluster.clients().create(Clients.topic(protocol, PARTITIONS, 1));
                    FutureTask<?> group = new FutureTask<>(() -> {
                        new Rebalances(cluster.clients(), protocol).measure(run, run.recorder(product, protocol));
                        return protocol;
                    });
                    new Thread(group, protocol).start();
                    groups.add(group);
                }
                for (FutureTask<?> group : groups) {
                    group.get();
                }
            }
        }
    }

    private void measure(Run run, Samples.Recorder recorder) throws Exception {
        List<Member> members = Stream.generate(Member::new).limit(MEMBERS).toList();
        members.forEach(Member::start);
        awaitBalance(MEMBERS);
        for (long end = System.nanoTime() + run.warmUp(30).toNanos(); System.nanoTime() < end; ) {
            Member extra = new Member();
            extra.start();
            awaitBalance(MEMBERS + 1);
            extra.leave();
            awaitBalance(MEMBERS);
            extra.join();
        }
        for (int round = 0; round < run.rounds(8); round++) {
            // The waits vary, so that a change meets the heartbeats at different moments.
            Member extra = new Member();
            Thread.sleep(1_000 + 700L * (round % 4));
            time("join", MEMBERS + 1, extra::start, recorder);
            Thread.sleep(1_000 + 900L * (round % 4));
            time("leave", MEMBERS, extra::leave, recorder);
            extra.join();
        }
        members.forEach(Member::leave);
        for (Member member : members) {
            member.join();
        }
    }

    private void time(String change, int members, Runnable action, Samples.Recorder recorder) throws Exception {
        longestUnownedNanos.set(0);
        assigned.set(0);
        revokedAtNanos.clear();
        long start = System.nanoTime();
        action.run();
        awaitBalance(members);
        recorder.add(change + "_ms", TimeLimit.msSince(start));
        recorder.add(change + "_longest_unowned_ms", longestUnownedNanos.get() / 1e6);
        recorder.add(change + "_partitions_assigned", assigned.get());
    }

    private void awaitBalance(int members) throws Exception {
        TimeLimit.await("a balanced group of " + members, () -> isBalanced(members));
    }

    private boolean isBalanced(int members) {
        List<Member> all = List.copyOf(owners.values());
        Collection<Long> shares = all.stream()
                .collect(Collectors.groupingBy(member -> member, Collectors.counting()))
                .values();
        return all.size() == PARTITIONS
                && shares.size() == members
                && Collections.max(shares) - Collections.min(shares) <= 1;
    }

    private final class Member extends Thread implements ConsumerRebalanceListener {
        private final KafkaConsumer<byte[], byte[]> consumer =
                clients.consumer("group.id=" + protocol, "group.protocol=" + protocol, "enable.auto.commit=false");
        private volatile boolean leaving;

        @Override
        public void run() {
            try (consumer) {
                consumer.subscribe(List.of(protocol), this);
                while (!leaving) {
                    consumer.poll(Duration.ofMillis(100));
                }
            }
        }

        void leave() {
            leaving = true;
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            for (TopicPartition partition : partitions) {
                owners.remove(partition.partition(), this);
                revokedAtNanos.put(partition.partition(), System.nanoTime());
            }
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            for (TopicPartition partition : partitions) {
                assigned.incrementAndGet();
                Long revoked = revokedAtNanos.remove(partition.partition());
                if (revoked != null) {
                    longestUnownedNanos.accumulateAndGet(System.nanoTime() - revoked, Math::max);
                }
                Member former = owners.put(partition.partition(), this);
                if (former != null && former != this) {
                    throw new Refusal("two members own " + partition);
                }
            }
        }
    }
}

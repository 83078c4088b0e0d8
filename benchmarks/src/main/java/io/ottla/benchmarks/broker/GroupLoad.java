package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import io.ottla.benchmarks.rig.WarmUp;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;

/**
 * Many consumer groups (KIP-848) on one broker, by the raw protocol, so that what clients cost does not hide what the coordinator costs:
 * the same for any broker. Members do as they are told: they give up what they are no longer given, say so at once, and send the next
 * heartbeat when the broker wants it. Measures how long the groups took to settle, then what the broker's process used, and its memory, while they
 * were at rest.
 */
public final class GroupLoad {
    private static final String TOPIC = "group-load";
    private static final int PARTITIONS = 10;
    private static final int CONNECTIONS = 8;
    private static final short VERSION = 1;
    private static final int RETRY_MS = 200;
    private static final int REBALANCE_TIMEOUT_MS = 60_000;

    private final Broker broker;
    private final Samples.Recorder recorder;
    private final AtomicLong errors = new AtomicLong();
    private final List<Member> members = new ArrayList<>();
    private volatile boolean over;

    private GroupLoad(Broker broker, Samples.Recorder recorder) {
        this.broker = broker;
        this.recorder = recorder;
    }

    /** Both brokers with 1,000 groups of five members. */
    public static void compare(Run run) throws Exception {
        for (String product : run.brokers(1)) {
            try (Cluster cluster = run.cluster(product, 1).start()) {
                Samples.Recorder recorder = run.recorder(product, "idle-groups");
                Duration length = run.sample(10);
                GroupLoad load = new GroupLoad(cluster.broker(), recorder);
                load.run(run.size(1_000, 20), 5, () -> {
                    WarmUp.run(run, recorder, () -> {
                        CpuTimes used = load.rest(length);
                        return new WarmUp.Cost(used.broker(), used.compilerPercent());
                    });
                    for (int round = 1; round <= run.rounds(3); round++) {
                        load.measureAtRest(length);
                    }
                });
            }
        }
    }

    /** Measures one node, as warm as it is, with so many groups, each with so many members. */
    public static void measure(Broker broker, int groups, int perGroup, Duration length, Samples.Recorder recorder)
            throws Exception {
        GroupLoad load = new GroupLoad(broker, recorder);
        load.run(groups, perGroup, () -> load.measureAtRest(length));
    }

    private void run(int groups, int perGroup, TimeLimit.Step atRest) throws Exception {
        String address = broker.clients().bootstrap();
        createTopic(address);
        for (int group = 0; group < groups; group++) {
            for (int member = 0; member < perGroup; member++) {
                members.add(new Member("load-" + group, "member-" + group + "-" + member));
            }
        }
        long begun = System.nanoTime();
        List<Thread> threads = new ArrayList<>();
        for (int connection = 0; connection < CONNECTIONS; connection++) {
            int mine = connection;
            Thread thread = new Thread(() -> beat(address, mine, perGroup), "connection-" + connection);
            threads.add(thread);
            thread.start();
        }
        TimeLimit.await("settled groups", () -> settled(perGroup));
        recorder.add("groups_settle_s", TimeLimit.msSince(begun) / 1000);
        atRest.run();
        over = true;
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private static void createTopic(String address) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
            if (!admin.listTopics().names().get().contains(TOPIC)) {
                admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)))
                        .all()
                        .get();
            }
            // Asking for a group has the coordinators' topic made.
            admin.listConsumerGroupOffsets("load-0").all().get();
        }
    }

    private CpuTimes rest(Duration length) throws Exception {
        CpuTimes before = CpuTimes.read(broker, List.of(broker));
        Thread.sleep(length.toMillis());
        return CpuTimes.read(broker, List.of(broker)).since(before);
    }

    private void measureAtRest(Duration length) throws Exception {
        long errorsBefore = errors.get();
        CpuTimes used = rest(length);
        recorder.add("broker_cpu_s_per_minute", used.broker() * 60_000 / length.toMillis());
        recorder.add("rss_MiB", broker.residentMiB());
        recorder.add("refused_heartbeats", errors.get() - errorsBefore);
        recorder.noise(used.othersPercent());
    }

    /** Whether every group has every partition in use, and everybody has some. */
    private boolean settled(int perGroup) {
        Map<String, Integer> inUse = new HashMap<>();
        for (Member member : members) {
            inUse.merge(member.group, member.count, Integer::sum);
            if (member.count == 0 && perGroup <= PARTITIONS) {
                return false;
            }
        }
        return inUse.values().stream().allMatch(count -> count == PARTITIONS);
    }

    private void beat(String address, int connection, int perGroup) {
        PriorityQueue<Member> due = new PriorityQueue<>(Comparator.comparingLong(member -> member.dueAtMs));
        for (int i = 0; i < members.size(); i++) {
            if (i / perGroup % CONNECTIONS == connection) {
                due.add(members.get(i));
            }
        }
        int colon = address.lastIndexOf(':');
        try (Socket socket = new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)))) {
            socket.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            for (int correlation = 0; !over && !due.isEmpty(); correlation++) {
                Member next = due.remove();
                long wait = next.dueAtMs - System.currentTimeMillis();
                if (wait > 0) {
                    Thread.sleep(wait);
                }
                send(out, next.request(), correlation);
                next.take(receive(in));
                due.add(next);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("connection " + connection + " failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void send(DataOutputStream out, ConsumerGroupHeartbeatRequestData request, int correlation)
            throws IOException {
        RequestHeaderData header = new RequestHeaderData()
                .setRequestApiKey(ApiKeys.CONSUMER_GROUP_HEARTBEAT.id)
                .setRequestApiVersion(VERSION)
                .setCorrelationId(correlation)
                .setClientId("group-load");
        ByteBuffer head = MessageUtil.toByteBufferAccessor(
                        header, ApiKeys.CONSUMER_GROUP_HEARTBEAT.requestHeaderVersion(VERSION))
                .buffer();
        ByteBuffer body = MessageUtil.toByteBufferAccessor(request, VERSION).buffer();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + head.remaining() + body.remaining());
        frame.putInt(head.remaining() + body.remaining()).put(head).put(body);
        out.write(frame.array());
        out.flush();
    }

    private static ConsumerGroupHeartbeatResponseData receive(DataInputStream in) throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        ByteBufferAccessor fields = new ByteBufferAccessor(ByteBuffer.wrap(frame));
        short headerVersion = ApiKeys.CONSUMER_GROUP_HEARTBEAT.responseHeaderVersion(VERSION);
        var _ = new ResponseHeaderData(fields, headerVersion);
        return new ConsumerGroupHeartbeatResponseData(fields, VERSION);
    }

    /** One member, driven by the thread of its connection. */
    private final class Member {
        private final String group;
        private final String id;
        private int epoch;
        private boolean tellOwned = true;
        private Map<Uuid, Set<Integer>> owned = Map.of();
        private volatile int count;
        private long dueAtMs;

        Member(String group, String id) {
            this.group = group;
            this.id = id;
        }

        ConsumerGroupHeartbeatRequestData request() {
            ConsumerGroupHeartbeatRequestData request = new ConsumerGroupHeartbeatRequestData()
                    .setGroupId(group)
                    .setMemberId(id)
                    .setMemberEpoch(epoch);
            if (epoch == 0) {
                request.setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS).setSubscribedTopicNames(List.of(TOPIC));
            }
            if (tellOwned) {
                List<TopicPartitions> topics = new ArrayList<>();
                owned.forEach((topic, partitions) ->
                        topics.add(new TopicPartitions().setTopicId(topic).setPartitions(List.copyOf(partitions))));
                request.setTopicPartitions(topics);
            }
            return request;
        }

        void take(ConsumerGroupHeartbeatResponseData response) {
            long now = System.currentTimeMillis();
            if (response.errorCode() != Errors.NONE.code()) {
                errors.incrementAndGet();
                Errors error = Errors.forCode(response.errorCode());
                if (error == Errors.FENCED_MEMBER_EPOCH || error == Errors.UNKNOWN_MEMBER_ID) {
                    epoch = 0;
                    owned = Map.of();
                    count = 0;
                    tellOwned = true;
                }
                dueAtMs = now + RETRY_MS;
                return;
            }
            epoch = response.memberEpoch();
            tellOwned = false;
            if (response.assignment() != null) {
                Map<Uuid, Set<Integer>> told = new HashMap<>();
                response.assignment()
                        .topicPartitions()
                        .forEach(topic -> told.put(topic.topicId(), new HashSet<>(topic.partitions())));
                tellOwned = !told.equals(owned);
                owned = told;
                count = told.values().stream().mapToInt(Set::size).sum();
            }
            // What was changed is confirmed at once.
            dueAtMs = tellOwned ? now : now + response.heartbeatIntervalMs();
        }
    }
}

package io.ottla.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.limits.heap.HeapShare;
import io.ottla.web.Footprint.Role;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The connections' share of the default heap, on a clock of the test. */
class ConnectionBudgetTest {
    private static final int MIB = 1 << 20;

    private long nanos;
    private final ConnectionBudget budget =
            new ConnectionBudget(HeapShare.HTTP_CONNECTIONS.of(1_024L * MIB), () -> nanos);
    private final List<String> ended = new ArrayList<>();

    @Test
    void keepsAllPlainConnectionsOfAPortAlive() {
        assertThat(fillPool(false)).isGreaterThan(HttpLimits.defaults().connections());
    }

    @Test
    void aFullPoolLeavesRoomForManyResponsesAtOnce() {
        assertThat(fillPool(true)).isBetween(1_050, 1_150);

        for (int i = 0; i < 150; i++) {
            respond(open("reader", true, Role.USER), 20_000);
        }

        assertThat(ended).isEmpty();
    }

    @Test
    void aStalledResponseAndAnUploadGiveWayBeforeAMovingResponseAndIdleConnections() {
        fillPool(true);
        respond(open("stalled", true, Role.USER), 8 * MIB);
        nanos += TimeUnit.MINUTES.toNanos(1);
        respond(open("moving", true, Role.USER), 8 * MIB);
        Footprint upload = open("upload", true, Role.USER);

        for (int i = 0; i < 40; i++) {
            upload.buffered(MIB, () -> ended.add("503"));
        }

        assertThat(ended).containsExactly("stalled", "503");
    }

    @Test
    void strangersDoNotEndKeepAliveAndOneSearchClosesMany() {
        open("idle", false, Role.USER);
        while (ended.isEmpty()) {
            open("stranger", false, Role.STRANGER);
        }

        assertThat(budget.endsKeepAlive()).isFalse();
        assertThat(ended).containsOnly("stranger").hasSizeBetween(50, 100);
    }

    @Test
    void theLargestUnfinishedRecordOfAStreamGivesWayAndNoConnectionIsClosed() {
        open("idle", false, Role.USER);
        open("stranger", false, Role.STRANGER);
        open("reader", false, Role.WORKING);
        open("small", false, Role.WORKING).holdsRecord(MIB, () -> ended.add("small record"));
        open("large", false, Role.WORKING).holdsRecord(32 * MIB, () -> ended.add("large record"));

        for (int i = 0; i < 5; i++) {
            open("medium", false, Role.WORKING).holdsRecord(30 * MIB, () -> ended.add("medium record"));
        }

        assertThat(ended).containsExactly("large record");
    }

    private int fillPool(boolean tls) {
        while (!budget.endsKeepAlive()) {
            open("idle", tls, Role.USER).parsed(200, 2_000);
        }
        return budget.connections();
    }

    private Footprint open(String name, boolean tls, Role role) {
        Footprint footprint = new Footprint(budget, InetAddress.getLoopbackAddress());
        footprint.open(tls, () -> ended.add(name));
        footprint.become(role);
        return footprint;
    }

    private static void respond(Footprint footprint, int bytes) {
        footprint.responding(bytes);
        footprint.blocked();
    }
}

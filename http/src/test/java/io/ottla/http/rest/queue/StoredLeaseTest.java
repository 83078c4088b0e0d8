package io.ottla.http.rest.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.http.rest.queue.state.Leases;
import io.ottla.web.peer.NodeKey;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class StoredLeaseTest {
    private static final String BEFORE = "Groups:ops User:carol";
    private static final String AFTER = "Groups:choir,ops User:carol";

    private final NodeKey key = NodeKey.random();
    private final StoredLease lease = new StoredLease("jobs", new Uuid(1, 2), new Leases.Place(0, 7), 9, 30_000);
    private final QueueId queue = new QueueId(BEFORE, "workers", "jobs");

    @Test
    void aReceiptIsValidForItsUserInAnyGroups() {
        String receipt = lease.receipt(key, queue);

        assertThat(StoredLease.verified(key, receipt, AFTER, "workers")).hasValue(lease);
        assertThat(StoredLease.verified(key, receipt, "Groups:ops User:dave", "workers"))
                .isEmpty();
    }

    @Test
    void aReceiptThatWasSignedWithTheCallersGroupsStaysValid() {
        String name = key.verifiedName(lease.receipt(key, queue), "lease 10 User:carolworkers")
                .orElseThrow();

        String receipt = key.signedName(name, "lease 21 Groups:ops User:carolworkers");

        assertThat(StoredLease.verified(key, receipt, BEFORE, "workers")).hasValue(lease);
    }
}

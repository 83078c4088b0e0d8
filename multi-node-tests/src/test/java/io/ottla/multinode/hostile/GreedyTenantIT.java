package io.ottla.multinode.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import java.io.IOException;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A tenant makes small input expand, and takes what she can of a node with 256 MiB. Another user works on (safety rules X1 to X3). */
@Tag("system")
@Tag("part:security")
class GreedyTenantIT {
    private static final long SEED = Long.getLong("ottla.seed", Form.of(1L, System.nanoTime()));
    private static final CrowdedNode SET_UP =
            CrowdedNode.in(Folders.fresh(Build.nodes(), "GreedyTenantIT-certificates"));

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.with(base -> SET_UP.settings(base)
            .withHeapMiB(256)
            .with("log.cleaner.backoff.ms", "500")
            .with("log.retention.check.interval.ms", "500")
            .with("ottla.rest.consumer.max.instances", String.valueOf(GreedyTenant.MAX_MEMBERS)));

    @AfterAll
    static void deleteCertificates() {
        Folders.delete(SET_UP.folder());
    }

    @Test
    void anotherUserIsServedThroughoutAndAfterARestart() throws IOException, InterruptedException {
        String http = NODE.process().addresses().http();
        GreedyTenant tenant = new GreedyTenant(
                NODE.bootstrap(),
                SET_UP.logins(),
                new HttpUser(SET_UP, http, "mallory"),
                new HttpUser(SET_UP, http, "alice"));
        JavaClients.createTopic(NODE.bootstrap(), "orders", 1, Map.of());
        tenant.prepare();
        List<String> acts = new ArrayList<>(tenant.acts().keySet());
        Random random = new Random(SEED);

        try (OrdinaryUser alice = new OrdinaryUser(SET_UP, http, "orders")) {
            for (int round = 0; round < Form.of(1, 5); round++) {
                Collections.shuffle(acts, random);
                for (String act : acts) {
                    System.out.println(LocalTime.now() + " seed " + SEED + ": " + act);
                    tenant.acts().get(act).run();
                    alice.assertServed(act);
                }
            }
            tenant.leavesProducers();
            NODE.process().kill9();
            NODE.process().restart();
            tenant.acts().get("a giant record").run();
            alice.assertServed("a restart");
            assertThat(alice.finish()).isPositive();
        }
    }
}

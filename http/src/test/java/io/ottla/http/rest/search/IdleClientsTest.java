package io.ottla.http.rest.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdleClientsTest {
    @Test
    void aClientServesOnePrincipalAndClosesAfterItsLastUse() {
        List<String> closed = new ArrayList<>();
        List<Runnable> timers = new ArrayList<>();
        try (IdleClients<AutoCloseable> clients =
                new IdleClients<AutoCloseable>(name -> () -> closed.add(name), timers::add)) {
            List.of("alice", "bob", "alice").forEach(name -> clients.use(name, client -> client));
            timers.get(0).run();
            assertThat(closed).isEmpty();
            timers.get(2).run();
            assertThat(closed).containsExactly("alice");
        }
        assertThat(closed).containsExactly("alice", "bob");
    }
}

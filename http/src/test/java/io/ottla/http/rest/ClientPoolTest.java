package io.ottla.http.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientPoolTest {
    private final List<String> closed = new ArrayList<>();
    private final ClientPool<String> pool = new ClientPool<>(2, name -> name, closed::add);

    @Test
    void aFullPoolRefusesNewUsersUntilOneIsIdle() {
        pool.get("a", 0);
        pool.get("b", 0);
        pool.get("a", 1);
        assertThatThrownBy(() -> pool.get("c", 2)).hasMessageContaining("2 users are active");
        assertThat(pool.get("c", ClientPool.MIN_IDLE_MS)).isEqualTo("c");
        assertThat(closed).containsExactly("b");
    }

    @Test
    void idleClientsExpire() {
        pool.get("a", 0);
        pool.get("b", 1);
        pool.expire(ClientPool.MIN_IDLE_MS - 1, 0);
        pool.expire(300_000, 300_000);
        assertThat(closed).containsExactly("a");
    }
}

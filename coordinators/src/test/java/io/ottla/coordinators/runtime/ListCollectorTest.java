package io.ottla.coordinators.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.runtime.state.EntityListing;
import io.ottla.limits.heap.HeapShare;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListCollectorTest {

    private record Listing(String id, boolean visible) implements EntityListing {}

    @ParameterizedTest
    @ValueSource(ints = {400, 4_000, 32_000})
    void aListWhoseNamesExceedTheShareIsRefusedAndASmallOneIsNot(int chars) {
        int tooMany = (int) (HeapShare.LISTS.bytes() / chars);

        assertThat(list(tooMany, chars).error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(list(20, chars).entities()).hasSize(20);
    }

    private static EntityList list(int count, int chars) {
        CompletableFuture<EntityList> answer = new CompletableFuture<>();
        EntityListing listing = new Listing("x".repeat(chars), true);
        new ListCollector(1, answer::complete).add(Collections.nCopies(count, listing).stream());
        return answer.join();
    }
}

package io.ottla.actors.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.relay.state.Fallback;
import io.ottla.actors.relay.state.RelayTimes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RequestsTest implements RelayHost, RelayStore {
    private final List<String> faults = new ArrayList<>();
    private final Requests requests = new Requests(this, faults::add);
    private final List<Runnable> steps = new ArrayList<>();
    private long nowMs;
    private long requestMs = 100;
    private int failures;

    @Test
    void aRequestThatFailsAtOnceIsRepeatedTwice() throws IOException {
        failures = 2;
        requests.put("a", List.of());
        failures = 3;
        assertThatThrownBy(() -> requests.get("a", 0, 1)).hasMessage("503");
        failures = 1;
        requestMs = 1_000;
        assertThatThrownBy(() -> requests.delete(List.of("a"))).hasMessage("503");

        assertThat(requests.byOperation())
                .containsEntry("put", 3L)
                .containsEntry("get", 3L)
                .containsEntry("delete", 1L);
    }

    @Test
    void aStoreThatStaysSlowHasFailedAndOneWithSlowMomentsHasNot() throws IOException {
        for (int request = 0; request < 100; request++) {
            requestMs = request % 4 == 3 ? 100 : 1_900;
            requests.put("a", List.of());
        }
        assertThat(faults).isEmpty();

        requestMs = 1_300;
        for (int request = 0; request < 5; request++) {
            requests.put("a", List.of());
        }
        assertThat(faults).containsExactly("the store's writes keep taking more than 750 ms");
    }

    @Test
    void aFailedListingIsReportedAndSendsNoRecordAcrossRacks() {
        Relay relay = new Relay(this, 1);
        failures = 3;
        relay.start();
        steps.removeFirst().run();

        assertThat(relay.isUsable()).isTrue();
        assertThat(relay.sweepTrouble()).map(Fallback.Cause::reason).contains("503");
        steps.removeFirst().run();
        assertThat(relay.sweepTrouble()).isEmpty();
    }

    private void answer() throws IOException {
        nowMs += requestMs;
        if (failures-- > 0) {
            throw new IOException("503");
        }
    }

    @Override
    public void put(String object, List<byte[]> parts) throws IOException {
        answer();
    }

    @Override
    public byte[] get(String object, int position, int length) throws IOException {
        answer();
        return new byte[length];
    }

    @Override
    public void delete(List<String> objects) throws IOException {
        answer();
    }

    @Override
    public void list(Consumer<String> visitor) throws IOException {
        answer();
    }

    @Override
    public Optional<byte[]> seal(String object, int position, byte[] clear) {
        return Optional.empty();
    }

    @Override
    public byte[] open(String object, int position, byte[] sealed) {
        return sealed;
    }

    @Override
    public RelayStore store() {
        return this;
    }

    @Override
    public RelayTimes times() {
        return RelayTimes.of(30_000);
    }

    @Override
    public int objectBytes() {
        return 1_000;
    }

    @Override
    public int objectsAtOnce() {
        return 4;
    }

    @Override
    public boolean isWanted() {
        return true;
    }

    @Override
    public long uptimeMs() {
        return nowMs;
    }

    @Override
    public void after(long delayMs, Runnable step) {
        steps.add(step);
    }

    @Override
    public void runBlocking(Runnable job) {
        job.run();
    }
}

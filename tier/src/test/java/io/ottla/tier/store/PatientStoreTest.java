package io.ottla.tier.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatientStoreTest {
    @ParameterizedTest
    @CsvSource({
        "THROTTLED, '[300, 600, 1200]', '[300, 600, 1200]'",
        "UNAVAILABLE, '[300, 600, 1200]', '[300, 600, 1200]'",
        "DAMAGED, '[300, 600, 1200]', []",
        "MISSING, [], []",
        "REFUSED, [], []"
    })
    void pausesDoubleBetweenTheAttemptsThatMayHelp(StoreException.Kind kind, String ofPut, String ofGet) {
        List<Long> pauses = new ArrayList<>();
        ObjectStore failing = (ObjectStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (proxy, method, arguments) -> {
                    throw new StoreException(kind, "no");
                });
        ObjectStore store = new PatientStore(failing, pauses::add);

        assertThatThrownBy(() -> store.put("a", Content.of(new byte[1]))).hasMessage("no");
        assertThat(pauses).hasToString(ofPut);
        pauses.clear();
        assertThatThrownBy(() -> store.get("a", OutputStream.nullOutputStream()))
                .hasMessage("no");
        assertThat(pauses).hasToString(ofGet);
    }
}

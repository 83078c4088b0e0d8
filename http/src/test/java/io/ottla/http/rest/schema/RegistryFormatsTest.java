package io.ottla.http.rest.schema;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.clients.ClusterClients;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.registry.SchemaRegistry;
import io.ottla.registry.store.RegistrySettings;
import io.ottla.registry.store.RegistryUnavailable;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RegistryFormatsTest {
    @Test
    void settingAllowsNullWithoutAskingTheRegistry() {
        SchemaRegistry closed = new SchemaRegistry(RegistrySettings.of(ClusterClients.anonymous("")));
        closed.close();
        SchemaFormats.Field field = new SchemaFormats.Field(
                "t",
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.of(1),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        assertThatCode(() -> new RegistryFormats(closed, true).requireNullable(field))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> new RegistryFormats(closed, false).requireNullable(field))
                .isInstanceOf(RegistryUnavailable.class);
    }
}

package io.ottla.mirror.link.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesResult;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.junit.jupiter.api.Test;

class LinkAdminTest {
    /** Its authorizer would log a denied access in every round. */
    @Test
    void apacheKafkaIsNotAskedAboutLinks() throws ReflectiveOperationException {
        Object features = create(
                DescribeFeaturesResult.class,
                KafkaFuture.completedFuture(create(FeatureMetadata.class, Map.of(), Optional.empty(), Map.of())));
        LinkAdmin kafka = new LinkAdmin((Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (proxy, method, arguments) -> {
                    assertThat(method.getName()).isEqualTo("describeFeatures");
                    return features;
                }));

        assertThat(kafka.mirroredFrom("here")).isEmpty();
        assertThat(kafka.copiesOf(kafka, List.of("orders"))).isEmpty();
    }

    /** The client's results have no public constructors. */
    private static Object create(Class<?> type, Object... arguments) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor.newInstance(arguments);
    }
}

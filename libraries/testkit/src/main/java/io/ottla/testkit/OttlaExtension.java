package io.ottla.testkit;

import java.lang.reflect.Constructor;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Gives every test method that asks for one an {@link OttlaCluster}, its own or its class's, and closes it afterwards. Used through
 * {@link OttlaTest}, or with {@code @ExtendWith(OttlaExtension.class)} for a cluster with all defaults.
 */
public final class OttlaExtension
        implements ParameterResolver, BeforeAllCallback, BeforeEachCallback, InvocationInterceptor {
    private static final Namespace NAMESPACE = Namespace.create(OttlaExtension.class);
    private static final String OWN = "cluster";
    private static final String SHARED = "shared cluster";

    /** Made by JUnit. */
    public OttlaExtension() {}

    /** From JUnit 5.12 on, a constructor gets the cluster of the method for which the instance is made. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void beforeAll(ExtensionContext type) {
        startShared(type);
        if (type.getParent().map(OttlaExtension::shared).isPresent()) {
            join(type);
        }
    }

    /** With one instance for all tests, JUnit creates it, and Spring its context, before {@link #beforeAll}. */
    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> creation, ReflectiveInvocationContext<Constructor<T>> constructor, ExtensionContext type)
            throws Throwable {
        startShared(type);
        return creation.proceed();
    }

    private static void startShared(ExtensionContext type) {
        if (type.getTestMethod().isEmpty()
                && shared(type) == null
                && Annotations.of(type).shared()) {
            OttlaCluster cluster = start(Annotations.of(type));
            type.getStore(NAMESPACE).put(SHARED, new ClosedAfterTest(cluster, SpringProperties.set(cluster)));
        }
    }

    @Override
    public void beforeEach(ExtensionContext test) {
        if (shared(test) != null) {
            join(test);
        } else if (Annotations.of(test).shared()) {
            throw new ExtensionConfigurationException("@OttlaTest(shared = true) belongs on a class, not on a method");
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
        return parameter.getParameter().getType() == OttlaCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext test) {
        startShared(test);
        OttlaCluster shared = shared(test);
        return shared != null
                ? shared
                : test.getStore(NAMESPACE)
                        .getOrComputeIfAbsent(
                                OWN,
                                _ -> new ClosedAfterTest(start(Annotations.of(test)), () -> {}),
                                ClosedAfterTest.class)
                        .cluster();
    }

    private static @Nullable OttlaCluster shared(ExtensionContext context) {
        ClosedAfterTest found = context.getStore(NAMESPACE).get(SHARED, ClosedAfterTest.class);
        return found == null ? null : found.cluster();
    }

    /** A nested class or a method may add files and topics to a shared cluster. */
    private static void join(ExtensionContext context) {
        Annotations own = Annotations.own(context);
        if (own.describeBrokers()) {
            throw new ExtensionConfigurationException(context.getDisplayName()
                    + " uses the shared cluster of its class, so it cannot have brokers or settings of its own");
        }
        if (!own.files().isEmpty()) {
            Objects.requireNonNull(shared(context)).apply(own.files(), Map.of());
        }
        if (!own.topics().isEmpty()) {
            Annotations.of(context).topics().forEach(Objects.requireNonNull(shared(context))::ensureTopic);
        }
    }

    private static OttlaCluster start(Annotations annotations) {
        OttlaCluster.Builder builder = annotations.builder();
        annotations.topics().forEach(builder::topic);
        return builder.start();
    }

    @SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource.
    private record ClosedAfterTest(OttlaCluster cluster, Runnable cleanUp)
            implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() {
            cleanUp.run();
            cluster.close();
        }
    }
}

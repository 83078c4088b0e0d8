package io.ottla.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test, or a class of tests, that takes a fresh {@link OttlaCluster} as a parameter.
 *
 * <pre>{@code
 * @OttlaTest(brokers = 3, settings = "auto.create.topics.enable=false")
 * class OrdersTest {
 *     @Test
 *     void countsOrders(OttlaCluster cluster) { ... }
 * }
 * }</pre>
 *
 * <p>Each test method gets a cluster of its own, which is closed after it, unless the class is {@link #shared}. The annotations
 * of enclosing classes, superclasses, the class and the method add up, and the later ones win.
 */
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(OttlaExtension.class)
public @interface OttlaTest {
    /** How many brokers the cluster has; on a method, 0 leaves it to the class. One if nobody tells. */
    int brokers() default 0;

    /** Settings of the brokers, each as {@code name=value} with Kafka's names. */
    String[] settings() default {};

    /** Topics that exist before the test, each as {@code name} or {@code name:partitions}. */
    String[] topics() default {};

    /** YAML files, or folders of them, that are {@link OttlaCluster#apply applied} before the test. They are relative to the working folder. */
    String[] apply() default {};

    /** The partitions of those {@link #topics} that name none; 0 leaves it to {@code num.partitions}. */
    int partitions() default 0;

    /**
     * Whether all tests of the class and of its nested classes use one cluster. It starts before the class, and Spring Boot
     * finds it through system properties.
     */
    boolean shared() default false;
}

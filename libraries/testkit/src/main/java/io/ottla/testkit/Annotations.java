package io.ottla.testkit;

import java.lang.reflect.AnnotatedElement;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** The {@link OttlaTest} annotations that apply to a class or a method, the weakest first. */
record Annotations(List<OttlaTest> all) {
    /** Those of enclosing classes, of superclasses, of the class itself and of the method. */
    static Annotations of(ExtensionContext context) {
        List<OttlaTest> all = new ArrayList<>(
                context.getParent().map(parent -> of(parent).all()).orElse(List.of()));
        all.addAll(own(context).all());
        return new Annotations(all);
    }

    /** Those that a class or a method adds to what encloses it. */
    static Annotations own(ExtensionContext context) {
        List<OttlaTest> all = new ArrayList<>();
        context.getElement().ifPresent(element -> collect(element, all));
        return new Annotations(all);
    }

    private static void collect(AnnotatedElement element, List<OttlaTest> all) {
        if (element instanceof Class<?> type && type.getSuperclass() != null) {
            collect(type.getSuperclass(), all);
        }
        AnnotationSupport.findAnnotation(element, OttlaTest.class).ifPresent(all::add);
    }

    boolean shared() {
        return all.stream().anyMatch(OttlaTest::shared);
    }

    /** Whether they ask for something that a running cluster cannot become. */
    boolean describeBrokers() {
        return all.stream().anyMatch(one -> one.brokers() > 0 || one.settings().length > 0);
    }

    OttlaCluster.Builder builder() {
        OttlaCluster.Builder builder = OttlaCluster.builder().brokers(last(OttlaTest::brokers, 1));
        for (String setting : each(OttlaTest::settings)) {
            int equals = setting.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException("'" + setting + "' is not name=value");
            }
            builder.set(
                    setting.substring(0, equals).strip(),
                    setting.substring(equals + 1).strip());
        }
        files().forEach(builder::apply);
        return builder;
    }

    List<Path> files() {
        return each(OttlaTest::apply).stream().map(Path::of).toList();
    }

    /** The partitions by topic; 0 for the brokers' default. */
    Map<String, Integer> topics() {
        Map<String, Integer> topics = new LinkedHashMap<>();
        for (String topic : each(OttlaTest::topics)) {
            if (!topic.matches("[^:]+(:[1-9][0-9]{0,8})?")) {
                throw new IllegalArgumentException("the topic '" + topic + "' is not name or name:partitions");
            }
            String[] parts = topic.split(":", -1);
            topics.put(parts[0], parts.length == 1 ? last(OttlaTest::partitions, 0) : Integer.parseInt(parts[1]));
        }
        return topics;
    }

    private List<String> each(Function<OttlaTest, String[]> values) {
        return all.stream().map(values).flatMap(Arrays::stream).toList();
    }

    private int last(ToIntFunction<OttlaTest> value, int fallback) {
        return all.stream()
                .mapToInt(value)
                .filter(count -> count != 0)
                .reduce(fallback, (weaker, stronger) -> stronger);
    }
}

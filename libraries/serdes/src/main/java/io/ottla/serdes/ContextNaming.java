package io.ottla.serdes;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;

/** Calls the class that {@code context.name.strategy} names, by reflection, so that one written for Confluent's interface works. */
final class ContextNaming {
    private ContextNaming() {}

    /** A function from a topic to its context. */
    static UnaryOperator<String> of(SerdeSettings settings) {
        String name = settings.getString(SerdeSettings.CONTEXT_NAMING);
        if (name.isEmpty() || name.endsWith("NullContextNameStrategy")) {
            return topic -> ".";
        }
        Class<?> type = (Class<?>) ConfigDef.parseType(SerdeSettings.CONTEXT_NAMING, name, ConfigDef.Type.CLASS);
        try {
            Method method = type.getMethod("contextName", String.class);
            Object strategy = type.getConstructor().newInstance();
            if (strategy instanceof Configurable configurable) {
                configurable.configure(settings.originals());
            }
            return topic -> call(method, strategy, topic);
        } catch (ReflectiveOperationException e) {
            throw new ConfigException(
                    SerdeSettings.CONTEXT_NAMING,
                    name,
                    "needs a public constructor and a public method contextName(String)");
        }
    }

    private static String call(Method method, Object strategy, String topic) {
        try {
            return Objects.toString(method.invoke(strategy, topic), ".");
        } catch (ReflectiveOperationException e) {
            throw new SerializationException(SerdeSettings.CONTEXT_NAMING + " failed for topic " + topic, e);
        }
    }
}

package io.ottla.streams.runtime.thread;

import io.ottla.streams.runtime.Instance;
import java.util.Arrays;
import java.util.stream.Stream;

/** Finds a processor or handler inside {@code System.exit}. It waits for the shutdown hooks, so they must not wait for it. */
final class ExitCalls {
    private ExitCalls() {}

    static boolean fromCallback() {
        return Thread.getAllStackTraces().values().stream()
                .anyMatch(stack -> exitsFromEngine(
                        Arrays.stream(stack).map(frame -> frame.getClassName() + "." + frame.getMethodName())));
    }

    /** The innermost method comes first. */
    static boolean exitsFromEngine(Stream<String> methods) {
        return methods.dropWhile(method -> !method.equals("java.lang.Runtime.exit"))
                .anyMatch(method -> method.startsWith(Instance.class.getPackageName()));
    }
}

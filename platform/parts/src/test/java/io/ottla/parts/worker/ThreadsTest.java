package io.ottla.parts.worker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ThreadsTest {
    /** A thread without inherited thread-locals gets the system's loader. */
    @Test
    void aDaemonHasTheContextClassLoaderOfItsCreator() {
        Thread creator = Thread.currentThread();
        ClassLoader previous = creator.getContextClassLoader();
        ClassLoader plugins = new ClassLoader(previous) {};
        creator.setContextClassLoader(plugins);
        try {
            assertThat(Threads.daemon("test", () -> {}).getContextClassLoader()).isSameAs(plugins);
        } finally {
            creator.setContextClassLoader(previous);
        }
    }
}

package io.ottla.parts.worker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ThreadsTest {
    /** JDK 17 does this by itself. From JDK 21 on, a thread without inherited thread-locals gets the system's loader. */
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

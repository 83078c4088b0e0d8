package io.ottla.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.lang.reflect.Proxy;
import java.nio.file.FileSystemException;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class SystemMessagesTest {
    private final SystemMessages german =
            new SystemMessages("Auf dem Gerät ist kein Speicherplatz mehr verfügbar", () -> false);

    @Test
    void failingToCountOpenFilesMeansThatTheLimitIsReached() {
        LongSupplier failing = () -> {
            throw new InternalError("errno: 24");
        };

        assertThat(SystemMessages.isNearLimit(failing, 100)).isTrue();
        assertThat(SystemMessages.isNearLimit(() -> 10, 100)).isFalse();
    }

    @Test
    void understandsThatTheDiskIsFullInTheSystemsLanguage() {
        assertThat(german.saysOutOfSpace("auf dem gerät ist kein speicherplatz mehr verfügbar"))
                .isTrue();
        assertThat(german.saysOutOfSpace("no space left on device")).isTrue();
        assertThat(german.saysOutOfSpace("der zugewiesene plattenplatz (quota) ist überschritten"))
                .isTrue();
        assertThat(german.saysOutOfSpace("eingabe-/ausgabefehler")).isFalse();
    }

    @Test
    void believesThatTooManyFilesAreOpenWhereTheyAreThatMany() {
        SystemMessages crowded = new SystemMessages("kein speicherplatz", () -> true);

        assertThat(crowded.saysTooManyOpenFiles("zu viele offene dateien")).isTrue();
        assertThat(german.saysTooManyOpenFiles("eingabe-/ausgabefehler")).isFalse();
        assertThat(new SystemMessages("no space left on device", () -> true).saysTooManyOpenFiles("i/o error"))
                .isFalse();
    }

    @Test
    void doesNotReadTheNamesOfFiles() {
        FileSystemException denied = new FileSystemException("/logs/quota-0/1.log", null, "Permission denied");

        assertThat(DiskErrors.isOutOfSpace(denied)).isFalse();
        assertThat(DiskErrors.isOutOfSpace(new IOException(DiskErrors.NO_SPACE_LEFT)))
                .isTrue();
    }

    @Test
    void understandsEnglishMessagesOnAnySystem() {
        SystemMessages crowded = new SystemMessages("kein speicherplatz", () -> true);

        assertThat(crowded.saysOutOfSpace("there is not enough space on the disk"))
                .isTrue();
        assertThat(crowded.saysTooManyOpenFiles("input/output error")).isFalse();
    }

    @Test
    void comparesOpenFilesWithTheirLimitWhereTheSystemCountsThem() {
        assertThat(SystemMessages.isNearLimitOfFiles(unixWithOpenFiles(95))).isTrue();
        assertThat(SystemMessages.isNearLimitOfFiles(unixWithOpenFiles(94))).isFalse();
        assertThat(SystemMessages.isNearLimitOfFiles(ManagementFactory.getRuntimeMXBean()))
                .isFalse();
    }

    /** A system that allows 100 files. */
    private static PlatformManagedObject unixWithOpenFiles(long open) {
        return (PlatformManagedObject) Proxy.newProxyInstance(
                SystemMessagesTest.class.getClassLoader(),
                new Class<?>[] {UnixOperatingSystemMXBean.class},
                (system, method, arguments) -> method.getName().equals("getOpenFileDescriptorCount") ? open : 100L);
    }
}

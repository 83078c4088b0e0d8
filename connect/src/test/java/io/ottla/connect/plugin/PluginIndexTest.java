package io.ottla.connect.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

class PluginIndexTest {
    @Test
    void findsVersionsByAliasAndNamesBrokenJars(@TempDir Path root) throws IOException {
        ClassWriter type = new ClassWriter(0);
        type.visit(
                Opcodes.V17,
                Opcodes.ACC_PUBLIC,
                "a/DemoConnector",
                null,
                "org/apache/kafka/connect/sink/SinkConnector",
                new String[] {"a/Missing"});
        for (String version : List.of("1.9", "1.10")) {
            try (var jar = new JarOutputStream(Files.newOutputStream(root.resolve("demo-" + version + ".jar")))) {
                jar.putNextEntry(new JarEntry("a/DemoConnector.class"));
                jar.write(type.toByteArray());
            }
        }
        Files.writeString(root.resolve("broken.jar"), "text");
        PluginIndex index = PluginIndex.scan(List.of(root));
        assertThat(index.connector("Demo", null).version()).isEqualTo("1.10");
        assertThat(index.connector("a.DemoConnector", "[1,1.10)").version()).isEqualTo("1.9");
        assertThatThrownBy(() -> index.connector("Typo", null))
                .hasMessageContainingAll("a.DemoConnector", "broken.jar");
        try (Plugins plugins = new Plugins(List.of(root))) {
            assertThatThrownBy(() -> plugins.create(index.connector("Demo", null), Object.class))
                    .hasMessageContainingAll("demo-1.10.jar", "a.Missing");
        }
    }

    @Test
    void eachPluginLoadsItsOwnVersionOfALibrary(@TempDir Path root) throws IOException, ClassNotFoundException {
        writeLibrary(root.resolve("1"), "1");
        writeLibrary(root.resolve("2"), "2");
        try (Plugins plugins = new Plugins(List.of(root))) {
            for (String version : List.of("1", "2")) {
                ClassLoader loader =
                        plugins.loader(new PluginInfo("a.Demo", PluginKind.SINK, version, root.resolve(version)));
                assertThat(loader.loadClass("a.Library").getFields()[0].getName())
                        .isEqualTo("v" + version);
            }
            assertThat(plugins.rescan().problems()).isEmpty();
        }
    }

    @Test
    void namesTwoVersionsOfALibraryInOnePlugin(@TempDir Path root) throws IOException {
        writeLibrary(root.resolve("demo"), "1");
        PluginIndex before = PluginIndex.scan(List.of(root));
        assertThat(before.rescan().hasSameArchives(before)).isTrue();
        writeLibrary(root.resolve("demo"), "2");
        assertThat(before.rescan().hasSameArchives(before)).isFalse();
        assertThat(before.rescan().problems().toString()).contains("library-2.0.jar", "version 1.0");
    }

    @Test
    void aPluginSeesConnectsApiAndTheSharedJarsButNothingElseOfTheNode(@TempDir Path root) throws Exception {
        writeLibrary(root.resolve("shared"), "1");
        Path folder = Files.createDirectories(root.resolve("plugins/demo"));
        new JarOutputStream(Files.newOutputStream(folder.resolve("empty.jar")), new Manifest()).close();
        try (Plugins plugins = new Plugins(List.of(folder.getParent()), List.of(root.resolve("shared")))) {
            ClassLoader loader = plugins.loader(new PluginInfo("a.Demo", PluginKind.SINK, "1", folder));
            for (String shown : List.of(
                    "java.sql.Driver",
                    "org.apache.kafka.connect.json.JsonConverter",
                    "org.apache.kafka.clients.producer.KafkaProducer",
                    "com.fasterxml.jackson.databind.ObjectMapper",
                    "org.slf4j.Logger",
                    "a.Library")) {
                assertThat(loader.loadClass(shown))
                        .isSameAs(plugins.workerLoader().loadClass(shown));
            }
            for (String hidden : List.of(
                    "akka.actor.ActorSystem",
                    "scala.Option",
                    "io.prometheus.metrics.model.snapshots.Labels",
                    "ch.qos.logback.classic.Logger",
                    "com.fasterxml.jackson.datatype.jsr310.JavaTimeModule",
                    Plugins.class.getName())) {
                assertThat(plugins.workerLoader().loadClass(hidden)).isNotNull();
                assertThatThrownBy(() -> loader.loadClass(hidden)).isInstanceOf(ClassNotFoundException.class);
                assertThat(loader.getResource(hidden.replace('.', '/') + ".class"))
                        .isNull();
            }
            assertThat(loader.getResources("reference.conf").hasMoreElements()).isFalse();
            assertThatCode(() -> ObjectMapper.findModules(loader)).doesNotThrowAnyException();
        }
    }

    @Test
    void aPluginGetsTheNodesAvroOrProtobufUnlessItBringsItsOwn(@TempDir Path root) throws Exception {
        Path folder = Files.createDirectories(root.resolve("demo"));
        try (var jar = new JarOutputStream(Files.newOutputStream(folder.resolve("protobuf-lite.jar")))) {
            jar.putNextEntry(new JarEntry("com/google/protobuf/MessageLite.class"));
        }
        try (Plugins plugins = new Plugins(List.of(root), List.of())) {
            ClassLoader loader = plugins.loader(new PluginInfo("a.Demo", PluginKind.SINK, "1", folder));

            assertThat(loader.loadClass("org.apache.avro.Schema"))
                    .isSameAs(plugins.workerLoader().loadClass("org.apache.avro.Schema"));
            assertThatThrownBy(() -> loader.loadClass("com.google.protobuf.Message"))
                    .isInstanceOf(ClassNotFoundException.class);
        }
    }

    private static void writeLibrary(Path folder, String version) throws IOException {
        ClassWriter type = new ClassWriter(0);
        type.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "a/Library", null, "java/lang/Object", null);
        type.visitField(Opcodes.ACC_PUBLIC, "v" + version, "I", null, null).visitEnd();
        Path file = Files.createDirectories(folder).resolve("library-" + version + ".0.jar");
        try (var jar = new JarOutputStream(Files.newOutputStream(file))) {
            jar.putNextEntry(new JarEntry("a/Library.class"));
            jar.write(type.toByteArray());
        }
    }

    @Test
    void pluginsFindTheJdksServicesAndTheXmlApisAndNothingElseOfTheNode() throws Exception {
        try (SharedJars shared = new SharedJars(List.of())) {
            ClassLoader plugins = shared.forPlugins();

            assertThat(ServiceLoader.load(ToolProvider.class, plugins))
                    .extracting(ToolProvider::name)
                    .contains("jar");
            for (String api : List.of(
                    "javax.xml.bind.DatatypeConverter",
                    "jakarta.xml.bind.DatatypeConverter",
                    "javax.activation.DataSource")) {
                assertThat(plugins.loadClass(api).getName()).isEqualTo(api);
            }
            assertThatThrownBy(() -> plugins.loadClass("akka.actor.ActorRef"))
                    .isInstanceOf(ClassNotFoundException.class);
            assertThat(plugins.getResource("reference.conf")).isNull();
            assertThat(plugins.getResources("reference.conf").hasMoreElements()).isFalse();
        }
    }
}

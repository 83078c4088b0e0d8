package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The build step {@code packaging/FastStart.java}, on a small program and in the built jar. */
@Tag("system")
@Tag("part:packaging")
class FastStartIT {
    private static final Path CHECKOUT = Build.launcher().getParent();
    private static final Path JAR = CHECKOUT.resolve("server/target/ottla.jar");

    private static final String PROGRAM = """
            package io.ottla;

            import java.io.Serializable;
            import java.util.*;
            import java.util.function.*;

            public class Lambdas {
                interface Greeter {
                    private String name() { return "interface"; }
                    default Supplier<String> greeting() { return () -> "hello " + name(); }
                }
                interface Wide<T> { Object apply(T value); }
                interface Narrow { String apply(String value); }
                interface Both extends Wide<String>, Narrow {}

                static class Child extends Lambdas {
                    @Override String kind() { return "child"; }
                    Supplier<String> secret() { return () -> "child's"; }
                }

                String kind() { return "parent"; }
                Supplier<String> own() { return () -> "parent's " + kind(); }
                static Runnable constant() { return () -> {}; }
                static long twice(long value) { return 2 * value; }

                static void show(Object lambda, Object result) {
                    System.out.println(result + "\\t" + lambda.getClass().isHidden());
                }

                @SuppressWarnings({"rawtypes", "unchecked"})
                public static void main(String[] arguments) {
                    long big = 1L << 40 + arguments.length;
                    double half = 0.5 + arguments.length;
                    String text = "t" + arguments.length;
                    LongBinaryOperator captures = (a, b) -> (long) (a * half) + big - b + text.length();
                    show(captures, captures.applyAsLong(10, 3));
                    Supplier<String> instance = new Child().own();
                    show(instance, instance.get());
                    Function<Lambdas, String> virtual = Lambdas::kind;
                    show(virtual, virtual.apply(new Child()));
                    Supplier<String> inInterface = new Greeter() {}.greeting();
                    show(inInterface, inInterface.get());
                    Both bridged = value -> value + "!";
                    show(bridged, ((Wide<String>) bridged).apply("a") + ((Narrow) bridged).apply("b"));
                    LongConsumer dropsResult = Lambdas::twice;
                    dropsResult.accept(4);
                    show(dropsResult, "dropped");
                    show(constant(), constant() == constant());
                    Runnable serializable = (Runnable & Serializable) () -> {};
                    show(serializable, serializable instanceof Serializable);
                    Function raw = virtual;
                    try {
                        raw.apply("no Lambdas");
                    } catch (ClassCastException refused) {
                        show(raw, "checked");
                    }
                    Function<Integer, Long> boxes = Lambdas::twice;
                    show(boxes, boxes.apply(21));
                    Supplier<List<String>> foreign = ArrayList::new;
                    show(foreign, foreign.get());
                }
            }
            """;

    @TempDir
    private Path dir;

    @Test
    void rewrittenLambdasBehaveAsTheJvmsOwn() throws IOException {
        Files.writeString(dir.resolve("Lambdas.java"), PROGRAM);
        Files.writeString(dir.resolve("reference.conf"), "# about a\na = \"# stays\"\n");
        run("javac -d . Lambdas.java; jar cf small.jar io reference.conf");
        List<String> before = run("java -cp small.jar io.ottla.Lambdas");

        String rewrite = "java -cp \"$JAR\" \"$CHECKOUT/packaging/FastStart.java\" ";
        run("cp small.jar again.jar; " + rewrite + "small.jar; " + rewrite + "again.jar");
        List<String> after = run("java -cp small.jar io.ottla.Lambdas");

        assertThat(dir.resolve("again.jar")).hasSameBinaryContentAs(dir.resolve("small.jar"));
        assertThat(column(after, 0)).hasSize(11).isEqualTo(column(before, 0));
        assertThat(column(before, 1)).containsOnly("true");
        assertThat(column(after, 1).subList(0, 9)).as("made by the JVM").containsOnly("false");
        assertThat(run("jar xf small.jar reference.conf; cat reference.conf")).containsExactly("a = \"# stays\"");
    }

    @Test
    void everyRewrittenClassOfTheJarPassesVerification() throws IOException, ClassNotFoundException {
        List<String> verified = new ArrayList<>();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {JAR.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            for (String name : rewrittenClasses()) {
                try {
                    Class.forName(name, false, loader).getDeclaredFields(); // Links the class.
                    verified.add(name);
                } catch (NoClassDefFoundError optionalLibrary) {
                    assertThat(optionalLibrary.getMessage()).as(name).doesNotContain("$$Lambda");
                }
            }
        }

        assertThat(verified).contains("picocli.CommandLine", "akka.cluster.ClusterCoreDaemon$$Lambda1");
    }

    @Test
    void theJarsConfigurationHasNoComments() throws IOException {
        try (JarFile jar = new JarFile(JAR.toFile())) {
            byte[] bytes = jar.getInputStream(jar.getEntry("reference.conf")).readAllBytes();

            assertThat(new String(bytes, StandardCharsets.UTF_8))
                    .contains("akka {")
                    .doesNotContain("\n#");
        }
    }

    private static List<String> rewrittenClasses() throws IOException {
        try (JarFile jar = new JarFile(JAR.toFile())) {
            return jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.matches("(picocli/.*|.*\\$\\$Lambda\\d+)\\.class"))
                    .map(name -> name.replaceFirst("\\.class$", "").replace('/', '.'))
                    .flatMap(name -> Stream.of(name, name.replaceFirst("\\$\\$Lambda\\d+$", "")))
                    .distinct()
                    .toList();
        }
    }

    private static List<String> column(List<String> rows, int index) {
        return rows.stream().map(row -> row.split("\t")[index]).toList();
    }

    private List<String> run(String script) {
        return ClientProcess.command("bash", "-ec", "cd \"$0\"; PATH=$JDK/bin:$PATH\n" + script, dir.toString())
                .environment("CHECKOUT", CHECKOUT.toString())
                .environment("JAR", JAR.toString())
                .environment("JDK", System.getProperty("java.home"))
                .within(Duration.ofMinutes(3))
                .output()
                .lines()
                .toList();
    }
}

package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Requirement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code make dist} packs from the built jar. */
@Tag("system")
@Tag("part:packaging")
class DistributionIT {
    @TempDir
    private static Path dir;

    @BeforeAll
    static void pack() {
        shell("\"$CHECKOUT/packaging/dist.sh\" .").output();
    }

    @Test
    void archivesRunFromANonAsciiFolderWithoutALocale() {
        ClientProcess.Result result = shell("""
                folder=$(printf 'M\\303\\274ller x')
                mkdir "$folder"
                trap 'rm -rf "$folder"' EXIT
                tar -C "$folder" -xf ottla.tar.gz
                tar -C "$folder" -xf ottla-*.tar.gz
                "$folder"/ottla/ottla --version
                "$folder"/ottla-*/bin/ottla --version
                """).run();

        assertThat(result.exitCode()).as(result.story()).isZero();
        assertThat(result.out()).containsIgnoringCase("ottla");
        assertThat(result.err()).doesNotContain("WARNING");
    }

    @Test
    void checksumsMatch() {
        assertThat(shell("sha256sum -c *.sha256 || shasum -c *.sha256").output())
                .contains("ottla.tar.gz: OK");
    }

    @Test
    void everyClassInTheJarBelongsToALibraryWithItsLicenceText() throws IOException {
        Path licences = dir.resolve("ottla/licenses");
        List<String> rows = Files.readAllLines(licences.resolve("THIRD-PARTY.tsv"));
        List<String> packages = new ArrayList<>(List.of("io/ottla/"));
        for (String row : rows.subList(1, rows.size())) {
            String[] columns = row.split("\t");
            packages.add(columns[1].replace('.', '/') + "/");
            for (String licence : columns[2].split(" ")) {
                assertThat(licences.resolve(licence + ".txt")).isNotEmptyFile();
            }
        }

        try (JarFile jar = openJar()) {
            List<String> unlisted = jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.replaceFirst("^META-INF/versions/\\d+/", ""))
                    .filter(name -> packages.stream().noneMatch(name::startsWith))
                    .toList();
            assertThat(unlisted).isEmpty();
        }
        assertThat(shell("cat ottla/licenses/kafka-clients-*/NOTICE").output()).contains("Apache Kafka");
    }

    @Test
    void billOfMaterialsNamesEveryLibraryOfTheJar() throws IOException {
        Path licences = dir.resolve("ottla/licenses");
        JsonNode bill =
                new ObjectMapper().readTree(licences.resolve("ottla.cdx.json").toFile());
        List<String> urls = bill.get("components").findValuesAsText("purl");
        List<String> jars = Files.readAllLines(licences.resolve("THIRD-PARTY.tsv")).stream()
                .skip(1)
                .map(row -> row.split("\t")[0])
                .toList();

        assertThat(bill.get("bomFormat").asText()).isEqualTo("CycloneDX");
        assertThat(urls)
                .contains("pkg:maven/com.typesafe.akka/akka-actor_2.13@2.8.5")
                .map(url -> url.replaceFirst(".*/", "").replaceAll("@|\\?classifier=", "-"))
                .isEqualTo(jars);
    }

    @Test
    void manifestAllowsNativeLibraries() throws IOException {
        try (JarFile jar = openJar()) {
            assertThat(jar.getManifest().getMainAttributes().getValue("Enable-Native-Access"))
                    .isEqualTo("ALL-UNNAMED");
        }
    }

    @Test
    void buildReplacesTheJarWithoutChangingTheFileThatANodeHasOpen() {
        String read = shell("""
                echo old >running.jar
                exec 3<running.jar
                "$JAVA_HOME/bin/jar" cf new.jar ottla/NOTICE
                packaging=$CHECKOUT/packaging
                "$JAVA_HOME/bin/java" "$packaging/FinishJar.java" new.jar running.jar "$packaging/licenses" '' .
                head -c 3 <&3
                head -c 2 running.jar
                """).output();

        assertThat(read).isEqualTo("oldPK");
    }

    @Test
    void debianPackageHoldsCommandSettingsAndUnit() throws IOException {
        Requirement.program("dpkg-deb");

        shell("dpkg-deb -x ottla_*_all.deb root; root/usr/bin/ottla --version").output();

        assertThat(Files.readAllLines(dir.resolve("root/etc/ottla/server.properties")))
                .contains("log.dirs=/var/lib/ottla");
        assertThat(Files.readAllLines(dir.resolve("root/lib/systemd/system/ottla.service")))
                .contains("Type=notify", "NotifyAccess=all", "RestartPreventExitStatus=2");
        assertThat(dir.resolve("root/usr/share/doc/ottla/licenses/ottla.cdx.json"))
                .isNotEmptyFile();
    }

    @Test
    void gitChecksOutTheLauncherWithLfOnWindows() {
        Requirement.program("git");

        String launcher = shell("""
                git init -q clone
                cd clone
                cp "$CHECKOUT/ottla" "$CHECKOUT/.gitattributes" .
                git add .
                rm ottla
                git -c core.autocrlf=true checkout -q -- ottla
                cat ottla
                """).output();

        assertThat(launcher).startsWith("#!/usr/bin/env bash\n");
    }

    private static JarFile openJar() throws IOException {
        return new JarFile(dir.resolve("ottla/lib/ottla.jar").toFile());
    }

    private static ClientProcess shell(String script) {
        return ClientProcess.command("bash", "-ec", "cd \"$0\"\n" + script, dir.toString())
                .environment("CHECKOUT", Build.launcher().getParent().toString())
                .environment("JAVA_HOME", System.getProperty("java.home"))
                .environment("LC_ALL", "C")
                .environment("OTTLA_ARCHIVE", "off")
                .within(Duration.ofMinutes(3));
    }
}

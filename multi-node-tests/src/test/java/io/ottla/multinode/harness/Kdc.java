package io.ottla.multinode.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** MIT's KDC for one realm, on loopback. Its krb5.conf switches DNS off, and the machine's own is not read. */
public final class Kdc implements AutoCloseable {
    /** The realm. */
    public static final String REALM = "OTTLA.TEST";

    private static final String PACKAGES = "krb5-kdc krb5-admin-server krb5-user";

    private final Path folder;
    private final String address = FreePorts.addresses(1).get(0);
    private Process process;

    /** Creates the realm in this folder, and starts. Skips the test if the programs are missing. */
    public Kdc(Path folder) throws IOException {
        this.folder = folder;
        Files.writeString(config(), """
                [libdefaults]
                  default_realm = %1$s
                  default_ccache_name = FILE:%3$s/tickets
                  dns_lookup_kdc = false
                  dns_lookup_realm = false
                  dns_uri_lookup = false
                  dns_canonicalize_hostname = false
                  rdns = false
                  qualify_shortname = ""
                  udp_preference_limit = 1
                [realms]
                  %1$s = {
                    kdc = %2$s
                  }
                """.formatted(REALM, address, folder));
        Files.writeString(folder.resolve("kdc.conf"), """
                [realms]
                  %1$s = {
                    kdc_listen = %2$s
                    kdc_tcp_listen = %2$s
                    database_name = %3$s/principals
                    key_stash_file = %3$s/stash
                  }
                [logging]
                  default = FILE:%3$s/kdc.log
                """.formatted(REALM, address, folder));
        configure(ClientProcess.command(program("kdb5_util"), "create", "-s", "-P", "only-for-this-test"))
                .output();
        start();
    }

    /** The realm's krb5.conf. */
    public Path config() {
        return folder.resolve("krb5.conf");
    }

    /** The option that makes a JVM use this realm. */
    public String jvmOption() {
        return "-Djava.security.krb5.conf=" + config();
    }

    /** Makes a program that has MIT's library use this realm. */
    public ClientProcess configure(ClientProcess program) {
        environment().forEach(program::environment);
        return program;
    }

    /** Adds a principal with options of {@code addprinc}, and writes its {@link #keytab}. */
    public void add(String principal, String options) {
        administer("addprinc -randkey +requires_preauth " + options + " " + principal);
        addNewKey(principal, keytab(principal));
    }

    /** Gives a principal a new key, and appends it to a keytab. */
    public void addNewKey(String principal, Path keytab) {
        administer("ktadd -k " + keytab + " " + principal);
    }

    /** The keytab that {@link #add} has written. */
    public Path keytab(String principal) {
        return folder.resolve(principal.replace('/', '-') + ".keytab");
    }

    /** The JAAS entry of a principal with its keytab. */
    public String jaas(String principal) {
        return "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true refreshKrb5Config=true"
                + " keyTab=\"%s\" principal=\"%s@%s\";".formatted(keytab(principal), principal, REALM);
    }

    /** How many ticket-granting tickets a principal has got. */
    public long logins(String principal) {
        return log().lines()
                .filter(line -> line.contains("ISSUE") && line.contains(" " + principal + "@" + REALM + " for krbtgt/"))
                .count();
    }

    /** Starts again after {@link #close}. */
    public void start() throws IOException {
        long before = starts();
        ProcessBuilder builder = new ProcessBuilder(program("krb5kdc"), "-n")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("kdc.out").toFile());
        builder.environment().putAll(environment());
        process = Children.register(builder.start());
        await("the KDC").until(() -> starts() > before || !process.isAlive());
        assertThat(process.isAlive()).as("the KDC runs: %s", log()).isTrue();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    private long starts() {
        return log().lines()
                .filter(line -> line.contains("commencing operation"))
                .count();
    }

    private String log() {
        Path log = folder.resolve("kdc.log");
        return Files.exists(log) ? Folders.read(log) : "";
    }

    private void administer(String command) {
        List<String> words = new ArrayList<>(List.of(program("kadmin.local"), "-p", "tests"));
        words.addAll(List.of(command.split(" +")));
        configure(ClientProcess.command(words)).output();
    }

    private Map<String, String> environment() {
        return Map.of(
                "KRB5_CONFIG",
                config().toString(),
                "KRB5_KDC_PROFILE",
                folder + "/kdc.conf",
                "KRB5CCNAME",
                "FILE:" + folder + "/tickets");
    }

    private static String program(String name) {
        Path file = Path.of("/usr/sbin", name);
        Requirement.require(Files.isExecutable(file), file + " is missing: sudo apt-get install " + PACKAGES);
        return file.toString();
    }
}

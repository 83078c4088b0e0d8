package io.ottla.parts.worker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a child JVM needs of its node's JVM options.
 *
 * @param options for its command line
 * @param environment has the passwords, because every user of the machine can read a command line
 */
record InheritedOptions(List<String> options, Map<String, String> environment) {
    private static final String PASSWORDS = "OTTLA_WORKER_PROPERTY_";

    /** The node's class archive and compiler settings shorten a child's start too. A child runs the same native codecs. */
    private static final String TUNING =
            "-XX:(SharedArchiveFile|AOTCache=|-AOTReplay|Tier|-UsePerfData|\\+UnlockDiagnostic|GCLockerRetry).*"
                    + "|--sun-misc-unsafe-memory-access=.*";

    /** Where native codecs are unpacked, whom TLS trusts, and where Kerberos finds its realms. */
    private static final String PROPERTIES =
            "-D(java\\.io\\.tmpdir|javax\\.net\\.ssl\\.\\w+|java\\.security\\.krb5\\.\\w+)=.*";

    static InheritedOptions of(List<String> nodeOptions) {
        // The JVM's own messages must stay out of the pipe, which is the child's standard output.
        List<String> options = new ArrayList<>(List.of("-Xlog:disable", "-Xlog:all=error:stderr"));
        Map<String, String> environment = new HashMap<>();
        for (String option : nodeOptions) {
            String[] property = option.substring(Math.min(2, option.length())).split("=", 2);
            if (option.matches(PROPERTIES) && property[0].endsWith("Password")) {
                environment.put(PASSWORDS + property[0].replace('.', '_'), property[1]);
            } else if (option.matches(PROPERTIES) || option.matches(TUNING)) {
                options.add(option);
            }
        }

        // The node has it from its jar's manifest, which -cp ignores.
        options.add("--enable-native-access=ALL-UNNAMED");
        return new InheritedOptions(options, environment);
    }

    /** The child calls it first. Its own options hold. */
    static void takePasswords() {
        System.getenv().forEach((name, value) -> {
            if (name.startsWith(PASSWORDS)) {
                System.getProperties()
                        .putIfAbsent(name.substring(PASSWORDS.length()).replace('_', '.'), value);
            }
        });
    }
}

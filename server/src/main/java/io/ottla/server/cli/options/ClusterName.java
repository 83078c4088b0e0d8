package io.ottla.server.cli.options;

import io.ottla.server.cli.output.Console;
import java.util.Optional;

/** The cluster on which a command acts: its address, and the profile that gave the address. */
public record ClusterName(Optional<String> profile, String address) {
    String sentence() {
        return profile.map(name -> "The cluster is " + name + ", at ").orElse("The cluster is at ")
                + address.replaceAll("//[^/]*@", "//") + ".";
    }

    /** Names it before something is destroyed. A script without a profile has typed the address, and gets no further line. */
    public void announce(Console console) {
        announce(console, "");
    }

    /** The same behind another sentence. */
    public void announce(Console console, String before) {
        if (console.errIsTerminal() || profile.isPresent()) {
            console.err().println(before + sentence());
        }
    }
}

package io.ottla.streams.dsl.options;

import org.apache.kafka.streams.kstream.JoinWindows;

/** Reads the protected part of join windows. */
public final class JoinWindowsView extends JoinWindows {
    /** Copies the options. */
    public JoinWindowsView(JoinWindows windows) {
        super(windows);
    }

    /** Whether a record without a partner is emitted only when its window closes. */
    public boolean waitsForPartner() {
        return enableSpuriousResultFix;
    }
}

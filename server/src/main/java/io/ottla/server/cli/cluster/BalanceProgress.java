package io.ottla.server.cli.cluster;

import io.ottla.balance.BalanceStatus;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.Words;
import org.jspecify.annotations.Nullable;

/** Shows how much is left to move: as a bar on a terminal, else as a line for each tenth. */
public final class BalanceProgress implements AutoCloseable {
    private static final int WIDTH = 30;
    private static final int STEPS_IN_LOGS = 10;

    private final Console console;
    private final String noun;
    private int most;
    private long mostBytes;
    private long shownStep = -1;
    private String shownPause = "";
    private int lineLength;

    /** Counts things of this name, such as "move". */
    public BalanceProgress(Console console, String noun) {
        this.console = console;
        this.noun = noun;
    }

    /** Shows what is left; it may grow on the way. */
    void show(int left, long bytes, BalanceStatus status) {
        showPause(status.paused());
        show(left, bytes);
    }

    /** Shows what is left of moves that never pause. */
    public void show(int left, long bytes) {
        most = Math.max(most, left);
        mostBytes = Math.max(mostBytes, bytes);
        if (left > 0) {
            draw(left, bytes);
        }
    }

    /** Fills the bar, because the work has succeeded. */
    public void complete() {
        if (most > 0) {
            draw(0, 0);
        }
    }

    private void draw(int left, long bytes) {
        double byCount = 1 - (double) left / most;
        double done = mostBytes == 0 ? byCount : (byCount + 1 - (double) bytes / mostBytes) / 2;
        int filled = (int) (done * WIDTH);
        String line = "[" + "#".repeat(filled) + ".".repeat(WIDTH - filled) + "] " + Words.count(left, noun) + " and "
                + Words.bytes(bytes) + " left";
        long step = (long) (done * STEPS_IN_LOGS);
        if (console.errIsTerminal()) {
            console.err().print("\r" + line + " ".repeat(Math.max(0, lineLength - line.length())));
            lineLength = line.length();
        } else if (step != shownStep) {
            console.err().println(line);
        }
        shownStep = step;
    }

    private void showPause(BalanceStatus.@Nullable Pause pause) {
        if (pause != null && !pause.reason().equals(shownPause)) {
            close();
            console.err().println("paused: " + pause.message());
        }
        shownPause = pause == null ? "" : pause.reason();
    }

    /** Ends the bar's line. */
    @Override
    public void close() {
        if (lineLength > 0) {
            console.err().println();
            lineLength = 0;
        }
    }
}

package io.ottla.server.cli.apply.files;

/** Something in the files is wrong, whatever the cluster has. The message begins with the file and line. */
public final class Mistake extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Mistake(String place, String what) {
        this(place + ": " + what);
    }

    /** The message has one line for each mistake. */
    public Mistake(String lines) {
        super(lines);
    }
}

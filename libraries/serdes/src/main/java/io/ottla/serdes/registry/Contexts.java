package io.ottla.serdes.registry;

/** Subjects in contexts: {@code :.context:name}. A subject without a prefix is in the default context {@code .}. */
public final class Contexts {
    private Contexts() {}

    /** The context of a subject, with its leading dot. */
    public static String of(String subject) {
        int end = subject.startsWith(":.") ? subject.indexOf(':', 1) : -1;
        return end < 0 ? "." : subject.substring(1, end);
    }

    /** Puts a subject into a context, unless it names one. The context's dot and colons are optional. */
    public static String qualify(String context, String subject) {
        String name = context.replace(":", "");
        String dotted = name.startsWith(".") ? name : "." + name;
        return dotted.equals(".") || subject.startsWith(":.") ? subject : ":" + dotted + ":" + subject;
    }
}

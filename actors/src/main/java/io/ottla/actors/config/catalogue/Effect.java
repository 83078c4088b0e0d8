package io.ottla.actors.config.catalogue;

/**
 * The effect of a setting in this version. It is defined only in the tables' {@code effect} column and in
 * {@code effects.tsv}.
 *
 * @param kind whether it does anything
 * @param reason why it does not; empty where it does
 */
public record Effect(Kind kind, String reason) {
    /** Whether a setting does anything. */
    public enum Kind {
        /** The broker honours it. */
        EFFECTIVE,
        /** Accepted, checked and shown, but nothing follows from it. */
        NO_EFFECT,
        /** It belongs to a part of Kafka that has no counterpart here, such as KRaft. */
        IGNORED
    }

    /** Whether the broker honours the setting. */
    public boolean isEffective() {
        return kind == Kind.EFFECTIVE;
    }
}

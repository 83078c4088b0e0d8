package io.ottla.tier.copy;

/**
 * How a round cuts up what it writes.
 *
 * @param chunkBytes the most bytes of a chunk, unless it is one larger batch
 * @param pieceBytes the most bytes of a piece, unless it is one larger chunk
 * @param inlineBytes the most bytes of a backup's newest entry that its manifest holds; at most those of a piece
 * @param pageEntries the entries of a page, and the most of a manifest
 */
public record Sizes(int chunkBytes, long pieceBytes, int pageEntries, int inlineBytes) {
    /** Those of a node. */
    public static final Sizes DEFAULT = new Sizes(1 << 20, 64 << 20, 1_024, 64 << 10);
}

package io.ottla.tier.work;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.tier.TieredTopic;
import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Retirement;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.KeptCopy;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.saved.LastState;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.SideBySide;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * Since when and why a folder is kept but not in use. A replaced copy outlasts its retention while it has records that its topic lacks
 * (safety rules T4 and D6).
 *
 * @param found present for a replaced copy of a topic that exists
 * @param compared the present copy that {@code copy} was compared with
 */
record Keeping(long sinceMs, Optional<FoundTopic> found, Optional<TieredTopic> compared, KeptCopy copy) {
    /** Notes the time in the store, once, and compares the copies. Waits for the store. */
    static Keeping look(
            Indexes indexes,
            Keys keys,
            MetadataImage image,
            Uuid id,
            Tombstone tombstone,
            Optional<Keeping> known,
            long nowMs)
            throws IOException {
        String folder = keys.topic(id);
        boolean replaced = tombstone.kept().orElseThrow() == Tombstone.Kept.REPLACED;
        Optional<FoundTopic> found = known.flatMap(Keeping::found);
        if (replaced && found.isEmpty()) {
            found = new Restorer(
                            indexes.store(),
                            SideBySide.ONE_BY_ONE,
                            FoundPartition::outline,
                            (one, why) -> {},
                            (one, why) -> {})
                    .all(List.of(folder), name -> true).stream().findAny();
        }
        // An operator may delete a topic in order to bring an older copy back, so the retention starts again.
        boolean deleted = !replaced
                || found.filter(one -> image.topics().topic(one.topicId()).isEmpty())
                        .isPresent();
        Retirement now = new Retirement(deleted ? Tombstone.Kept.DELETED : Tombstone.Kept.REPLACED, nowMs);
        Optional<Retirement> marked = Retirement.of(indexes.store(), folder).filter(one -> one.why() == now.why());
        LastState last = known.isPresent()
                ? LastState.NONE
                : LastState.find(
                        new SavedStates(indexes.store(), keys),
                        image.tiers().storeId().orElse(""),
                        id,
                        tombstone.pointers());
        // Older folders may have brought the copy into use again since an earlier mark.
        Optional<Retirement> noted = marked.filter(one -> one.sinceMs() >= last.savedMs());
        if (noted.isEmpty() && indexes.otherOwner(folder).isEmpty()) {
            byte[] content = replaced ? new byte[0] : TierCodec.encode(last);
            indexes.store().put(now.key(folder), Content.of(content));
        }
        found = found.filter(any -> !deleted);
        return new Keeping(
                noted.orElse(now).sinceMs(),
                found,
                presentCopy(found, image),
                found.isPresent() ? KeptCopy.of(found.get(), indexes, image) : new KeptCopy(List.of(), false));
    }

    private static Optional<TieredTopic> presentCopy(Optional<FoundTopic> found, MetadataImage image) {
        return found.flatMap(one -> image.tiers().storedAs(one.topicId())).map(image.tiers()::topic);
    }

    /** Whether another call of {@link #look} would give this result again. */
    boolean holdsFor(MetadataImage image) {
        return found.filter(one -> image.topics().topic(one.topicId()).isEmpty())
                        .isEmpty()
                && ((copy.isCovered() && compared.isPresent()) || compared.equals(presentCopy(found, image)));
    }

    /** Whether the kept copy may be deleted. An unencrypted copy may be deleted as soon as an encrypted one has all its records. */
    boolean isOver(long nowMs, long keepMs) {
        return copy.isCovered() && (copy.nowEncrypted() || nowMs - sinceMs >= keepMs);
    }

    /** The topic's name, if it lacks records of this copy. */
    Optional<String> lackingTopic() {
        return found.filter(any -> copy.isOnlyCopy()).map(FoundTopic::name);
    }
}

package io.ottla.http.rest.member.state;

/**
 * The state of a member that must survive the loss of its owner node. It has no read positions: those come from the
 * group's committed offsets.
 *
 * @param id whose it is
 * @param owner the id of the node that speaks for it
 * @param epoch rises with each change of the owner
 * @param settings what it was created with
 * @param interest what it wants to read
 * @param creator the user that created it, with the groups with which it reads
 */
public record MemberDescriptor(
        MemberId id, int owner, long epoch, MemberSettings settings, Interest interest, String creator) {
    /** The creator of a member on a port without authentication. */
    public static final String ANONYMOUS = "User:ANONYMOUS";

    /** A member without an authenticated creator. */
    public MemberDescriptor(MemberId id, int owner, long epoch, MemberSettings settings, Interest interest) {
        this(id, owner, epoch, settings, interest, ANONYMOUS);
    }

    /** A copy of this descriptor in the next epoch, for a member that reads with other groups of its user. */
    public MemberDescriptor readingAs(String caller) {
        return new MemberDescriptor(id, owner, epoch + 1, settings, interest, caller);
    }

    /** A copy of this descriptor for a member that wants to read something else. */
    public MemberDescriptor wanting(Interest other) {
        return new MemberDescriptor(id, owner, epoch, settings, other, creator);
    }

    /** A copy of this descriptor in the next epoch, with another node as its owner. */
    public MemberDescriptor takenOverBy(int newOwner) {
        return new MemberDescriptor(id, newOwner, epoch + 1, settings, interest, creator);
    }
}

package io.mpreg.network.fabric.jgroups;

import io.mpreg.engine.cluster.spi.Member;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.net.InetAddress;
import java.util.function.Supplier;
import org.jgroups.Address;
import org.jgroups.Constructable;
import org.jgroups.PhysicalAddress;
import org.jgroups.conf.ClassConfigurator;
import org.jspecify.annotations.Nullable;

/**
 * A member as an address of JGroups. It is the logical and the physical address at once, because
 * the mesh knows the way.
 */
public final class MemberAddress implements PhysicalAddress, Constructable<MemberAddress> {
    private static final short MAGIC = 2_201;
    private static final Member UNREAD = new Member("unread", 0);

    static {
        ClassConfigurator.add(MAGIC, MemberAddress.class);
    }

    private Member member;

    /** Creates an address for {@link #readFrom}. */
    public MemberAddress() {
        this(UNREAD);
    }

    MemberAddress(Member member) {
        this.member = member;
    }

    static Member member(Address address) {
        return ((MemberAddress) address).member;
    }

    @Override
    public Supplier<MemberAddress> create() {
        return MemberAddress::new;
    }

    @Override
    public void writeTo(DataOutput out) throws IOException {
        out.writeUTF(member.node());
        out.writeLong(member.incarnation());
    }

    @Override
    public void readFrom(DataInput in) throws IOException {
        member = new Member(in.readUTF(), in.readLong());
    }

    @Override
    public int serializedSize() {
        return Short.BYTES + member.node().length() + Long.BYTES;
    }

    @Override
    public int compareTo(Address other) {
        int byNode = member.node().compareTo(member(other).node());
        return byNode != 0
                ? byNode
                : Long.compare(member.incarnation(), member(other).incarnation());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MemberAddress address && member.equals(address.member);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(member.incarnation());
    }

    @Override
    public String printIpAddress() {
        return toString();
    }

    @Override
    public @Nullable InetAddress getIpAddress() {
        return null;
    }

    @Override
    public int getPort() {
        return 0;
    }

    @Override
    public String toString() {
        return member.node();
    }
}

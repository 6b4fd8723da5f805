package io.mpreg.network.fabric.jgroups;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.network.fabric.mesh.Mesh;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.concurrent.ThreadFactory;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.protocols.NoBundler;
import org.jgroups.protocols.TP;
import org.jgroups.util.DefaultThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * The transport of JGroups over the mesh. It opens no socket, and passes messages down and up on
 * the calling thread.
 */
final class MeshTransport extends TP {
    private static final int CLOCK_INTERVAL_MS = 5_000;

    private final Mesh mesh;
    private final MemberAddress self;
    private volatile boolean connected;

    MeshTransport(Mesh mesh, MemberAddress self, ThreadFactory threads) {
        this.mesh = mesh;
        this.self = self;
        // Nothing is bound; an address only spares JGroups the search for one.
        bind_addr = InetAddress.getLoopbackAddress();
        use_vthreads = false;
        stats = false;
        time_service_interval = CLOCK_INTERVAL_MS;
        bundler = new NoBundler();
        setThreadFactory(
                new DefaultThreadFactory("mpreg-jgroups", true) {
                    @Override
                    public Thread newThread(Runnable work) {
                        return threads.newThread(work);
                    }

                    @Override
                    public Thread newThread(Runnable work, String name) {
                        return threads.newThread(work);
                    }
                });
    }

    @Override
    public @Nullable Object down(Message message) {
        setSourceAddress(message);
        Address to = message.getDest();
        boolean toSelf = self.equals(to);
        if (!toSelf) {
            try {
                send(to, GroupMessageCodec.encode(message));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        if ((toSelf || to == null) && !message.isFlagSet(Message.TransientFlag.DONT_LOOPBACK)) {
            msg_processing_policy.loopback(message, message.isFlagSet(Message.Flag.OOB));
        }
        return null;
    }

    private void send(@Nullable Address to, byte[] frame) {
        View current = view;
        if (to != null) {
            mesh.send(MemberAddress.member(to), frame);
        } else if (current != null) {
            for (Address member : current) {
                if (!self.equals(member)) {
                    sendUnicast((MemberAddress) member, frame, 0, frame.length);
                }
            }
        }
    }

    @Override
    public void sendUnicast(PhysicalAddress to, byte[] frame, int offset, int length) {
        mesh.send(MemberAddress.member(to), Arrays.copyOfRange(frame, offset, offset + length));
    }

    /** Passes a message of a proven peer up the stack, once the channel has begun to connect. */
    void deliver(Member from, byte[] array, int start, int end) throws IOException {
        if (connected) {
            up_prot.up(GroupMessageCodec.decode(new MemberAddress(from), self, array, start, end));
        }
    }

    @Override
    protected void handleConnect() {
        connected = true;
    }

    @Override
    protected void handleDisconnect() {
        connected = false;
    }

    @Override
    public boolean supportsMulticasting() {
        return false;
    }

    @Override
    protected PhysicalAddress getPhysicalAddress() {
        return self;
    }

    /** Does nothing: the diagnostics would open a multicast socket. */
    @Override
    protected void startDiagnostics() {}
}

package io.mpreg.engine.session.queue;

import io.mpreg.engine.transport.ReadyFrame;

/** A block of deliveries on its way to the client. */
final class BlockPush extends ReadyFrame {

    private final ConsumerFeed feed;
    private final SentLease lease;
    private final int deliveries;
    private volatile boolean written;

    BlockPush(ConsumerFeed feed, SentLease lease, int deliveries, byte[] frame) {
        super(frame);
        this.feed = feed;
        this.lease = lease;
        this.deliveries = deliveries;
    }

    @Override
    public int messages() {
        return deliveries;
    }

    @Override
    public boolean isWanted() {
        return feed.isLive();
    }

    @Override
    public byte[] frame() {
        written = true;
        return super.frame();
    }

    @Override
    public void completed() {
        feed.left(size());
        if (!written) {
            // The consumer was cancelled, and the client never saw these deliveries.
            lease.release();
        }
    }
}

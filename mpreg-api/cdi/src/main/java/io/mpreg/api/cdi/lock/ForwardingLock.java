package io.mpreg.api.cdi.lock;

import io.mpreg.api.lock.FencedLock;

/** A node's lock as an application sees it, for which it can end earlier than at the node. */
abstract class ForwardingLock implements FencedLock {
    final FencedLock lock;

    ForwardingLock(FencedLock lock) {
        this.lock = lock;
    }

    /** Returns whether the application may no longer use the lock, whatever the node says. */
    abstract boolean hasEnded();

    @Override
    public final String name() {
        return lock.name();
    }

    @Override
    public final long fence() {
        return lock.fence();
    }

    @Override
    public final boolean isHeld() {
        return !hasEnded() && lock.isHeld();
    }

    @Override
    public void onLost(Runnable action) {
        lock.onLost(action);
    }

    @Override
    public final String toString() {
        return lock.toString();
    }
}

package io.mpreg.engine.pubsub.deliver;

import java.util.ArrayList;
import java.util.List;

/**
 * The set of a node's subscribers. Each subscriber stores its own position, which saves the entries
 * of a hash set.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class SubscriberSet {

    /** The position of a subscriber outside the set. */
    static final int ABSENT = -1;

    private final List<Subscriber> members = new ArrayList<>();

    synchronized void add(Subscriber subscriber) {
        if (!contains(subscriber)) {
            subscriber.position = members.size();
            members.add(subscriber);
        }
    }

    synchronized boolean contains(Subscriber subscriber) {
        return subscriber.position != ABSENT;
    }

    /** Removes a subscriber; returns false if it was absent. */
    synchronized boolean remove(Subscriber subscriber) {
        if (!contains(subscriber)) {
            return false;
        }
        Subscriber last = members.get(members.size() - 1);
        members.set(subscriber.position, last);
        members.remove(members.size() - 1);
        last.position = subscriber.position;
        subscriber.position = ABSENT;
        return true;
    }

    synchronized int size() {
        return members.size();
    }

    synchronized List<Subscriber> snapshot() {
        return new ArrayList<>(members);
    }
}

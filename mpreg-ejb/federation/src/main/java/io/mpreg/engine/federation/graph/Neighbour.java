package io.mpreg.engine.federation.graph;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A directly linked cluster, with the paths that it has announced and been told. Not thread-safe.
 */
final class Neighbour {

    /** The limit of a neighbour's announcements, as the sum of their sizes. */
    static final int MAX_SIZE = 100_000;

    private final String name;
    private final MeasuredLink link;
    private final Map<String, Announcement> received = new HashMap<>();
    private Map<String, Announcement> sent = Map.of();
    private int size;

    Neighbour(String name, GraphSettings settings) {
        this.name = name;
        this.link = new MeasuredLink(settings);
    }

    MeasuredLink link() {
        return link;
    }

    /** Notes a new connection, whose other end knows nothing yet. */
    void connected(long now) {
        link.up(now);
        sent = Map.of();
    }

    @Nullable Announcement announcementFor(String destination) {
        return received.get(destination);
    }

    /** Stores an announcement, or returns false if the neighbour is at its limit. */
    boolean store(Announcement announcement) {
        withdraw(announcement.destination());
        if (size + announcement.size() > MAX_SIZE) {
            return false;
        }
        size += announcement.size();
        received.put(announcement.destination(), announcement);
        return true;
    }

    void withdraw(String destination) {
        Announcement gone = received.remove(destination);
        size -= gone == null ? 0 : gone.size();
    }

    void withdrawAll() {
        received.clear();
        size = 0;
    }

    /**
     * Returns the difference between the selected paths and those sent so far. The neighbour gets
     * no path that leads through itself, and none to a cluster that it hears directly.
     */
    PathUpdate update(Collection<Announcement> selected, int maxHops) {
        Map<String, Announcement> before = sent;
        Map<String, Announcement> announced = new LinkedHashMap<>();
        for (Announcement one : selected) {
            if (one.path().isEmpty()
                    || (one.path().size() < maxHops
                            && !one.path().contains(name)
                            && !one.hasSteadyLinkTo(name))) {
                announced.put(one.destination(), one);
            }
        }
        sent = announced;
        return new PathUpdate(
                announced.values().stream()
                        .filter(one -> !one.isSameAs(before.get(one.destination())))
                        .toList(),
                before.keySet().stream()
                        .filter(cluster -> !announced.containsKey(cluster))
                        .toList());
    }
}

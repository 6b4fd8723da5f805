package io.mpreg.jms.adapter;

import io.mpreg.jms.link.ConnectionThreads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;

/**
 * The durable subscriptions that the message-driven beans of each application declare.
 *
 * <p>A server deactivates a bean that an operator pauses just like one that is undeployed. So a
 * bean stays in the declaration until its application starts again with other classes.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class DeclaredBeans {

    /**
     * The queues of one bean.
     *
     * @param identity the name that the versions of its application share
     */
    record Part(String application, String identity, Login login, List<String> queues) {}

    private static final class Deployment {
        final Set<Activation> active = new HashSet<>();

        /** Weak, so that an undeployed application can be unloaded. */
        final Map<ClassLoader, Set<Part>> parts = new WeakHashMap<>();

        final Map<Login, BeanAnnouncement> announcements = new HashMap<>();
    }

    private final ConnectionThreads threads;

    /** Guarded by this. */
    private final Map<String, Deployment> byApplication = new HashMap<>();

    DeclaredBeans(ConnectionThreads threads) {
        this.threads = threads;
    }

    synchronized void add(Activation bean, ClassLoader classes, Part part) {
        byApplication.values().removeIf(one -> one.parts.isEmpty());
        Deployment deployment =
                byApplication.computeIfAbsent(part.application, any -> new Deployment());
        if (deployment.active.isEmpty() && !deployment.parts.containsKey(classes)) {
            deployment.parts.clear();
        }
        deployment.active.add(bean);
        deployment.parts.computeIfAbsent(classes, any -> new HashSet<>()).add(part);
        deployment.parts.values().stream()
                .flatMap(Set::stream)
                .collect(
                        Collectors.groupingBy(
                                Part::login,
                                Collectors.flatMapping(
                                        one -> one.queues.stream(), Collectors.toSet())))
                .forEach(
                        (login, queues) ->
                                deployment
                                        .announcements
                                        .computeIfAbsent(
                                                login,
                                                any ->
                                                        new BeanAnnouncement(
                                                                part.application,
                                                                part.identity,
                                                                login,
                                                                threads))
                                        .replace(queues));
    }

    /** Notes a deactivation. After its last one, an application counts as away. */
    void remove(Activation bean) {
        List<BeanAnnouncement> ended = new ArrayList<>();
        synchronized (this) {
            for (Deployment deployment : byApplication.values()) {
                if (deployment.active.remove(bean) && deployment.active.isEmpty()) {
                    ended.addAll(deployment.announcements.values());
                    deployment.announcements.clear();
                }
            }
        }
        ended.forEach(BeanAnnouncement::close);
    }
}

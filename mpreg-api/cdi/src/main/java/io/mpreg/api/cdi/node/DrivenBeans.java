package io.mpreg.api.cdi.node;

import io.mpreg.api.spi.MessageDrivenBeans;
import io.mpreg.api.spi.MessageDrivenBeans.Activated;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The message-driven beans of an application as its {@link Prerequisites}.
 *
 * <p>A server activates them after the startup code, and only then is a bean's destination known.
 * Until then, a bean with a durable subscription counts as a receiver of all topics. Other beans
 * hold nothing back, because a server need not activate a bean at all.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class DrivenBeans implements Consumer<Activated> {

    private static final System.Logger LOG = System.getLogger(DrivenBeans.class.getName());

    private final NodeTracker node;
    private final Set<Class<?>> durable = ConcurrentHashMap.newKeySet();
    private final Map<Class<?>, Prerequisite> inactive = new ConcurrentHashMap<>();

    public DrivenBeans(NodeTracker node) {
        this.node = node;
    }

    /** Notes a class of the application. This jar may not see the API of EJBs. */
    public void inspect(Class<?> type) {
        for (Annotation one : type.getDeclaredAnnotations()) {
            if (one.annotationType().getName().equals("jakarta.ejb.MessageDriven")
                    && Stream.of((Annotation[]) member(one, "activationConfig"))
                            .anyMatch(DrivenBeans::isDurability)) {
                durable.add(type);
            }
        }
    }

    private static boolean isDurability(Annotation property) {
        return (member(property, "propertyName") + "=" + member(property, "propertyValue"))
                .matches("(?i)subscriptionDurability=\\s*durable.*");
    }

    private static Object member(Annotation annotation, String name) {
        try {
            return annotation.annotationType().getMethod(name).invoke(annotation);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(annotation + " has no readable " + name, e);
        }
    }

    /** Makes the beans come before any message. */
    public void declare() {
        if (MessageDrivenBeans.hasAdapter()) {
            durable.forEach(type -> inactive.put(type, add(type, Optional.empty(), List.of("#"))));
        }
        MessageDrivenBeans.watch(this);
    }

    private Prerequisite add(Class<?> type, Optional<String> queue, List<String> patterns) {
        String description = "the activation of " + type.getName();
        return node.prerequisites()
                .add(new Prerequisite(description, queue, Optional.empty(), patterns, null));
    }

    /** Limits the wait for beans that are deployed inactive, or belong to another provider. */
    public void start() {
        if (!inactive.isEmpty()) {
            node.executeLater(Prerequisites.LONGEST_START, this::giveUp);
        }
    }

    private void giveUp() {
        inactive.forEach(
                (type, expected) -> {
                    expected.settle();
                    LOG.log(
                            System.Logger.Level.INFO,
                            "the server has not activated {0} for MPREG, so the outbox no longer waits for its subscription",
                            type.getName());
                });
    }

    @Override
    public void accept(Activated bean) {
        Prerequisite expected = inactive.remove(bean.type());
        if (expected == null && !node.startup().owns(bean.type())) {
            return;
        }
        Prerequisite opened =
                bean.isTopic()
                        ? add(bean.type(), Optional.empty(), List.of(bean.destination()))
                        : add(bean.type(), Optional.of(bean.destination()), List.of());
        opened.opening = bean.open();
        bean.answered().thenRun(opened::settle);
        if (expected != null) {
            expected.settle();
        }
    }
}

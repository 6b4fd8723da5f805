package io.mpreg.api.cdi.lock;

import io.mpreg.api.Registration;
import io.mpreg.api.cdi.bean.BeanInvoker;
import io.mpreg.api.cdi.bean.BeanMethod;
import io.mpreg.api.cdi.bean.StartGate;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.node.ApplicationHost;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.MpregDeposed;
import io.mpreg.api.lock.MpregElected;
import io.mpreg.api.spi.RootCause;
import io.mpreg.client.Receiver;
import io.mpreg.client.Receivers;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * The methods with {@link MpregElected} and {@link MpregDeposed}, and their campaigns.
 *
 * <p><b>Threads.</b> The container calls it on one thread at a time.
 */
public final class LeaderMethods {

    private final Map<String, LeaderDefinition> byLock = new TreeMap<>();
    private final List<Started> started = new ArrayList<>();

    private record Started(BeanLeader leader, Leadership terms, TrackedRegistration<?> campaign) {}

    /** Collects and validates the leaderships of one bean. */
    public void inspect(List<BeanMethod> methods, DefinitionErrors problems) {
        Map<String, BeanMethod> ends =
                byLock(methods, MpregDeposed.class, MpregDeposed::value, problems);
        byLock(methods, MpregElected.class, MpregElected::value, problems)
                .forEach(
                        (lock, begin) -> {
                            BeanMethod end = ends.remove(lock);
                            MpregElected annotation = begin.read(MpregElected.class);
                            if (end == null) {
                                problems.add(
                                        MpregElected.class,
                                        begin.method(),
                                        lacks(MpregDeposed.class, lock));
                            } else if (annotation != null) {
                                LeaderDefinition.of(annotation, begin, end, problems)
                                        .ifPresent(definition -> add(definition, problems));
                            }
                        });
        ends.forEach(
                (lock, end) ->
                        problems.add(
                                MpregDeposed.class, end.method(), lacks(MpregElected.class, lock)));
    }

    private static String lacks(Class<? extends Annotation> other, String lock) {
        return "the bean has no method with @"
                + other.getSimpleName()
                + "(\""
                + lock
                + "\"); add one";
    }

    private static <A extends Annotation> Map<String, BeanMethod> byLock(
            List<BeanMethod> methods,
            Class<A> type,
            Function<A, String> lock,
            DefinitionErrors problems) {
        Map<String, BeanMethod> found = new HashMap<>();
        for (BeanMethod method : methods) {
            A annotation = method.read(type);
            BeanMethod other =
                    annotation == null ? null : found.put(lock.apply(annotation), method);
            if (other != null) {
                problems.add(type, method.method(), taken(other));
            }
        }
        return found;
    }

    private void add(LeaderDefinition definition, DefinitionErrors problems) {
        LeaderDefinition other = byLock.put(definition.spec().name(), definition);
        if (other != null) {
            problems.add(MpregElected.class, definition.begin().method(), taken(other.begin()));
        }
    }

    private static String taken(BeanMethod other) {
        return DefinitionErrors.name(other.method())
                + " names the same lock, and only one of them would be called; give each its own";
    }

    public boolean isEmpty() {
        return byLock.isEmpty();
    }

    /** Returns the methods that begin a leadership. */
    public List<BeanMethod> beginnings() {
        return byLock.values().stream().map(LeaderDefinition::begin).toList();
    }

    /** Creates the campaigns, for the caller to register. */
    public List<TrackedRegistration<?>> start(
            BeanManager manager, StartGate ejbs, ApplicationHost host, Receivers receivers) {
        for (LeaderDefinition definition : byLock.values()) {
            BeanMethod begin = definition.begin();
            Receiver shown =
                    receivers.add(Receiver.Kind.LEADER, DefinitionErrors.name(begin.method()));
            BeanLeader leader =
                    new BeanLeader(
                            BeanInvoker.of(
                                            manager,
                                            begin.bean(),
                                            begin.method(),
                                            ejbs.scopeFor(
                                                    Set.of(), begin.bean().getBeanClass(), manager))
                                    .orElseThrow(),
                            definition,
                            host,
                            shown);
            String description =
                    begin.bean().getBeanClass().getName()
                            + " with lock '"
                            + definition.spec().name()
                            + "'";
            Leadership terms = new Leadership(description, leader);
            started.add(
                    new Started(
                            leader,
                            terms,
                            new TrackedRegistration<Registration>(
                                            "the campaign of " + description,
                                            (client, id) ->
                                                    client.locks()
                                                            .lead(
                                                                    definition.spec(),
                                                                    terms.listener()))
                                    .shownAs(shown)));
        }
        return started.stream().<TrackedRegistration<?>>map(Started::campaign).toList();
    }

    /**
     * Ends the leaderships, and releases each lock when its leader's methods have returned.
     *
     * @param limit the longest wait for the methods of one leader
     */
    public void stop(Duration limit) {
        started.forEach(one -> one.terms().stop());
        for (Started one : started) {
            one.terms().awaitCalls(limit);
            one.campaign().close();
            one.leader().invoker().close();
        }
        started.clear();
    }

    private record BeanLeader(
            BeanInvoker invoker,
            LeaderDefinition definition,
            ApplicationHost host,
            Receiver receiver)
            implements Leadership.Leader {

        @Override
        public void begin(FencedLock lock) throws Exception {
            boolean takesLock = definition.begin().method().getParameterCount() == 1;
            try {
                call(
                        definition.begin(),
                        () -> invoker.call(takesLock ? new Object[] {lock} : new Object[0]));
                receiver.worked();
            } catch (Exception | Error e) {
                receiver.failing(RootCause.describe(e));
                throw e;
            }
        }

        @Override
        public void end() throws Exception {
            call(
                    definition.end(),
                    () -> {
                        invoker.callOnSameInstance(definition.end().method());
                        return null;
                    });
        }

        private void call(BeanMethod method, Callable<?> call) throws Exception {
            invoker.hold().await();
            try {
                call.call();
            } catch (Exception | Error e) {
                host.leaderCalled(method.method(), e);
                throw e;
            }
            host.leaderCalled(method.method(), null);
        }
    }
}

package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRpcException;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.MpregInvalidate;
import io.mpreg.api.cache.MpregRegion;
import io.mpreg.api.cache.Region;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cdi.fake.FakeServer;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.lock.MpregDeposed;
import io.mpreg.api.lock.MpregElected;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregReplicas;
import io.mpreg.api.queue.MpregThrottle;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.MpregServices;
import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.schedule.OverlapPolicy;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.selector.MpregSelector;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.api.transaction.DeferredOperation;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.configurator.AnnotatedMethodConfigurator;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Changing any member of any annotation changes the calls that reach the node. A member that is
 * only validated fails here.
 */
@Tag("slow")
class EveryMemberActsTest {

    /** Values for members that do not accept an arbitrary name. */
    private static final Map<String, Object> VALUES =
            Map.<String, Object>ofEntries(
                    Map.entry("version", "2"),
                    Map.entry("ackTimeout", "5s"),
                    Map.entry("backoff", "5s"),
                    Map.entry("dedupeWindow", "5s"),
                    Map.entry("maxRunTime", "5s"),
                    Map.entry("cacheFor", "5s"),
                    Map.entry("ttl", "5s"),
                    Map.entry("timeout", "5s"),
                    Map.entry("backlog", "5s"),
                    Map.entry("maxDepth", 5),
                    Map.entry("maxEntries", 5L),
                    Map.entry("maxBytes", "5k"),
                    Map.entry("maxIdle", "5s"),
                    Map.entry("refreshAfter", "5s"),
                    Map.entry("mode", new RegionSpec.Mode[] {RegionSpec.Mode.LOCAL}),
                    Map.entry("policy", new RegionSpec.Policy[] {RegionSpec.Policy.LRU}),
                    Map.entry("conflict", new RegionSpec.Conflict[] {RegionSpec.Conflict.MANUAL}),
                    Map.entry(
                            "withoutMajority",
                            new RegionSpec.WithoutMajority[] {RegionSpec.WithoutMajority.SERVE}),
                    Map.entry("guarantee", new Guarantee[] {Guarantee.EXACTLY_ONCE}),
                    Map.entry("maxInFlight", 5),
                    Map.entry("ratePerSecond", 5.0),
                    Map.entry("retainTime", "5s"),
                    Map.entry("retainBytes", "5k"),
                    Map.entry("from", "FIRST"),
                    Map.entry("cron", "@hourly"),
                    Map.entry("every", "5s"),
                    Map.entry("zone", "Asia/Tokyo"),
                    Map.entry("missed", MissedPolicy.SKIP),
                    Map.entry("overlap", OverlapPolicy.ALLOW),
                    Map.entry("filter", new String[] {"a=b"}),
                    Map.entry("choice", GroupChoice.LEAST_LOADED),
                    Map.entry("onSlow", SlowConsumerPolicy.DROP_NEWEST));

    /** The settings that a member requires in order to be valid. */
    private static final Map<String, Map<String, Object>> REQUIRES =
            Map.of(
                    "persistent",
                    Map.of("durable", "d"),
                    "durable",
                    Map.of("durable", "d"),
                    "retainTime",
                    Map.of("retainTime", "1h"),
                    "retainBytes",
                    Map.of("retainTime", "1h"),
                    "from",
                    Map.of("retainTime", "1h"),
                    "cacheTags",
                    Map.of("cacheFor", "5s"),
                    "publishTo",
                    Map.of("topics", new String[] {"in"}),
                    "keyHeader",
                    Map.of("onSlow", SlowConsumerPolicy.COALESCE, "keyHeader", "base"));

    /** The annotations that need a whole node, and so are tested with the test kit. */
    private static final Set<String> IN_THE_KIT =
            Set.of(
                    "MpregQueue",
                    "MpregTopic",
                    "MpregProvider",
                    "MpregLocked",
                    "MpregAbortOn",
                    "MpregBatch",
                    "MpregCarrier",
                    "MpregTouches");

    public interface Api {
        String run(String text);
    }

    @Dependent
    public static class Subject {
        static final BlockingQueue<CompletableFuture<?>> CALLS = new LinkedBlockingQueue<>();

        public String run(String text) {
            if (text.equals("slow")) {
                CompletableFuture<?> call = new CompletableFuture<>();
                CALLS.add(call);
                call.join();
            }
            return null;
        }

        public void tick() {
            run("slow");
        }

        public void rest() {}

        public void observe(@Observes String text) {}
    }

    /** Puts an annotation on the subject. */
    public static class Annotator implements Extension {
        private Annotation annotation;

        void annotate(@Observes ProcessAnnotatedType<Subject> type) {
            if (annotation instanceof MpregBinding || annotation instanceof MpregBinding.List) {
                type.configureAnnotatedType().add(annotation);
                return;
            }
            for (var method : type.configureAnnotatedType().methods()) {
                String name = method.getAnnotated().getJavaMember().getName();
                if (annotation instanceof OnTopic) {
                    if (name.equals("observe")) {
                        method.params().get(0).add(annotation);
                    }
                } else if (annotation instanceof MpregElected elected) {
                    leader(
                            method,
                            annotation,
                            annotation(MpregDeposed.class, Map.of("value", elected.value())));
                } else if (annotation instanceof MpregDeposed deposed) {
                    leader(
                            method,
                            annotation(MpregElected.class, Map.of("value", deposed.value())),
                            annotation);
                } else if (annotation instanceof MpregSchedule) {
                    if (name.equals("tick")) {
                        method.add(annotation);
                    }
                } else if (name.equals("run") && !(annotation instanceof MpregTransactions)) {
                    method.add(annotation);
                    if (annotation instanceof MpregReplicas
                            || annotation instanceof MpregThrottle
                            || annotation instanceof MpregSelector
                            || annotation instanceof MpregStream) {
                        method.add(annotation(MpregConsumer.class, Map.of()));
                    }
                    if (annotation instanceof SubscriptionOptions options) {
                        method.add(
                                annotation(
                                        MpregSubscribe.class,
                                        Map.of("group", options.durable().isEmpty() ? "g" : "")));
                    }
                }
            }
        }
    }

    private static void leader(
            AnnotatedMethodConfigurator<?> method, Annotation begin, Annotation end) {
        String name = method.getAnnotated().getJavaMember().getName();
        if (name.equals("tick") || name.equals("rest")) {
            method.add(name.equals("tick") ? begin : end);
        }
    }

    @TestFactory
    Stream<DynamicTest> everyMemberChangesTheCallsOfTheNode() {
        List<Method> members =
                new ClassFileImporter()
                                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                                .importPackages("io.mpreg.api")
                                .stream()
                                .filter(JavaClass::isAnnotation)
                                .filter(type -> !IN_THE_KIT.contains(type.getSimpleName()))
                                .flatMap(type -> Stream.of(type.reflect().getDeclaredMethods()))
                                .toList();
        assertThat(members).hasSizeGreaterThan(30);
        return members.stream()
                .map(
                        member ->
                                DynamicTest.dynamicTest(
                                        member.toString(), () -> assertActs(member)));
    }

    private static void assertActs(Method member) throws Exception {
        Class<?> type = member.getDeclaringClass();
        Map<String, Object> base = required(member);
        Map<String, Object> changed = new HashMap<>(base);
        changed.put(
                member.getName(), VALUES.getOrDefault(member.getName(), value(member, "other")));
        List<Object> before = calls(annotation(type, base));
        assertThat(calls(annotation(type, base))).as("an unchanged run").isEqualTo(before);
        assertThat(calls(annotation(type, changed))).isNotEqualTo(before);
    }

    private static Map<String, Object> required(Method member) {
        if (member.getDeclaringClass() == MpregSchedule.class) {
            return member.getName().equals("every")
                    ? Map.of("every", "1h")
                    : Map.of("cron", "@daily");
        }
        if (member.getDeclaringClass() == MpregBinding.class) {
            return Map.of("queue", "base");
        }
        if (member.getDeclaringClass() == MpregThrottle.class) {
            return Map.of("maxInFlight", 1);
        }
        return REQUIRES.getOrDefault(member.getName(), Map.of());
    }

    private static Object value(Method member, String text) {
        if (member.getDeclaringClass() == MpregReplicas.class) {
            return text.equals("base") ? 3 : 5;
        }
        if (member.getReturnType() == TransactionMode.class) {
            return text.equals("base") ? TransactionMode.JOIN : TransactionMode.IGNORE;
        }
        if (member.getReturnType() == MpregBinding[].class) {
            return new MpregBinding[] {
                (MpregBinding) annotation(MpregBinding.class, Map.of("queue", text))
            };
        }
        if (member.getReturnType() == MpregRegion[].class) {
            return new MpregRegion[] {
                (MpregRegion) annotation(MpregRegion.class, Map.of("name", text))
            };
        }
        if (member.getReturnType() == Dedupe[].class) {
            return new Dedupe[] {Dedupe.ID};
        }
        if (member.getDefaultValue() instanceof Boolean flag) {
            return !flag;
        }
        if (member.getDefaultValue() instanceof Integer number) {
            return number + 1;
        }
        return member.getReturnType().isArray() ? new String[] {text} : text;
    }

    @SuppressWarnings("ReferenceEquality") // the same instance
    private static Annotation annotation(Class<?> type, Map<String, Object> values) {
        return (Annotation)
                proxy(
                        type,
                        (self, member, arguments) ->
                                switch (member.getName()) {
                                    case "annotationType" -> type;
                                    case "hashCode" -> System.identityHashCode(self);
                                    case "equals" -> self == arguments[0];
                                    case "toString" -> "@" + type.getName();
                                    default ->
                                            values.getOrDefault(
                                                    member.getName(),
                                                    member.getDefaultValue() == null
                                                            ? value(member, "base")
                                                            : member.getDefaultValue());
                                });
    }

    /** Runs an application with the annotation; returns its calls and the cached keys. */
    private static List<Object> calls(Annotation annotation) throws Exception {
        List<Object> calls = new CopyOnWriteArrayList<>();
        MemoryNode node = new MemoryNode("n");
        MpregNode recorded = (MpregNode) recording(MpregNode.class, node, calls);
        Annotator annotator = new Annotator();
        annotator.annotation = annotation;
        NodeRegistry.publish(recorded);
        try (SeContainer container =
                SeContainerInitializer.newInstance()
                        .disableDiscovery()
                        .addExtensions(new MpregExtension(), annotator)
                        .addBeanClasses(Subject.class)
                        .initialize()) {
            if (annotation instanceof MpregService service) {
                Api api =
                        MpregServices.proxy(
                                container.select(MpregClient.class).get(), Api.class, service);
                assertThatThrownBy(() -> api.run("x")).isInstanceOf(MpregRpcException.class);
            } else if (annotation instanceof MpregTransactions) {
                try (FakeServer server = new FakeServer("h2")) {
                    server.transaction.begin();
                    container
                            .select(MpregClient.class, annotation)
                            .get()
                            .cache("r")
                            .invalidate("k");
                }
                // The operation's id differs with each run.
                calls.removeIf(DeferredOperation.class::isInstance);
            } else if (annotation instanceof MpregRegion
                    || annotation instanceof MpregRegion.List) {
                // A use waits for the declaration, which is otherwise made in the background.
                Map<String, Object> declared = new HashMap<>();
                for (String name : List.of("base", "other")) {
                    container.select(MpregClient.class).get().cache(name).get("k");
                    declared.put(name, List.copyOf(node.caches.get(name).declared));
                }
                return List.of(declared);
            } else if (annotation instanceof Region) {
                container.select(CacheClient.class, annotation).get().contains("x");
            } else if (annotation instanceof MpregCached || annotation instanceof MpregInvalidate) {
                container.select(Subject.class).get().run("x");
            } else if (annotation instanceof MpregBinding
                    || annotation instanceof MpregBinding.List) {
                // Bindings are made before the start returns, and other calls in the background.
                return calls.stream().filter(QueueBinding.class::isInstance).toList();
            } else {
                node.awaitRegistration();
                if (annotation instanceof MpregConsumer consumer) {
                    calls.add(leaseOfSlowCall(node, consumer.queue()));
                } else if (annotation instanceof MpregSchedule) {
                    ScheduleSpec spec = node.declarations.poll(20, TimeUnit.SECONDS).get(0);
                    calls.add(spec);
                    calls.add(leaseOfSlowCall(node, spec.queue().orElseThrow()));
                }
            }
            node.caches.values().forEach(cache -> calls.addAll(cache.entries.keySet()));
            return List.copyOf(calls);
        } finally {
            NodeRegistry.withdraw(recorded);
        }
    }

    private static Duration leaseOfSlowCall(MemoryNode node, String queue) throws Exception {
        new Thread(() -> node.queues.deliver(queue, Payload.json("\"slow\""))).start();
        Duration lease = node.queues.extensions.poll(20, TimeUnit.SECONDS);
        Subject.CALLS.take().complete(null);
        return lease;
    }

    /** Wraps a node or client so that it records the names and option records passed to it. */
    private static Object recording(Class<?> type, Object target, List<Object> calls) {
        return proxy(
                type,
                (self, method, arguments) -> {
                    if (arguments != null && type != MpregNode.class) {
                        calls.add(method.getName());
                        Stream.of(arguments)
                                .filter(a -> a instanceof String || a instanceof Record)
                                .filter(a -> !(a instanceof MessageListener))
                                // A consumer's id is new in each run.
                                .map(a -> a instanceof ConsumerSpec spec ? spec.id("any") : a)
                                .forEach(calls::add);
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        Class<?> returned = method.getReturnType();
                        if (returned == ScheduleClient.class) {
                            // Every application calls it, at no fixed place among its other calls.
                            return result;
                        }
                        return returned == MpregNode.class || returned.getName().endsWith("Client")
                                ? recording(returned, result, calls)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static Object proxy(Class<?> type, InvocationHandler handler) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    }
}

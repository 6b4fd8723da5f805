package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.LogLines;
import io.mpreg.api.codec.GeneratedTypes;
import io.mpreg.api.codec.GeneratedValue;
import io.mpreg.api.codec.mapping.GenericTypes;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * For each form of a cached method and each way to its result, a caller sees what the uncached
 * method would give it. Every caller spoils its result afterwards. {@code -Dseeds=N} runs more
 * programs.
 */
@Tag("slow")
class CachedResultPropertyTest {

    private static final List<String> FORMS =
            List.of("%s", "Optional<%s>", "CompletionStage<%s>", "CompletableFuture<Optional<%s>>");
    private static final int METHODS = 48;

    /** The ends of a method. */
    private enum End {
        VALUE,
        NOTHING,
        UNCHECKED,
        CHECKED
    }

    private final AtomicInteger runs = new AtomicInteger();
    private int keys;
    private int hits;

    static LongStream seeds() {
        return LongStream.range(0, Math.max(1, Long.getLong("seeds", 0) / 100));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aCallerSeesWhatTheUncachedMethodGives(long seed, @TempDir Path folder) throws Exception {
        GeneratedTypes types = new GeneratedTypes(seed, 24, false);
        try (URLClassLoader loader = types.compile(folder, bean(types))) {
            Class<?> type = loader.loadClass("generated.Types$Cached");
            for (String edition : List.of("0.5", "0.4")) {
                try (LogLines log = new LogLines("io.mpreg.api.cdi.cache");
                        TestNode node =
                                TestNode.start(
                                        Map.of("mpreg.client.compatibility", edition), type)) {
                    for (Method method : methods(type)) {
                        for (End end : End.values()) {
                            Subject subject = new Subject(node.bean(type), method, end);
                            List<String> seen = subject.allWays(node.bean(UserTransaction.class));
                            // Released programs keep their cache, and get a warning.
                            if (edition.equals("0.5")
                                    || log.with("." + method.getName() + "(").isEmpty()) {
                                assertThat(seen)
                                        .as("%s in %s: %s", end, edition, method.toGenericString())
                                        .containsOnly(subject.uncached());
                            }
                        }
                    }
                }
            }
        }
        assertThat(hits).as("the results that came from the cache").isGreaterThan(3 * METHODS);
    }

    private static String bean(GeneratedTypes types) {
        StringBuilder source =
                new StringBuilder("@jakarta.inject.Singleton public static class Cached {\n");
        for (int i = 0; i < METHODS; i++) {
            String content =
                    i == 0 ? "OptionalInt" : i == 4 ? "Map<String, Integer>" : types.type(2);
            String form = content.startsWith("Optional") ? FORMS.get(i & 2) : FORMS.get(i % 4);
            source.append(
                    """
                    @io.mpreg.api.cache.MpregCached(region = "results", key = "m%d.{key}")
                    public %s m%1$d(int key, java.util.function.Supplier<Object> body) throws java.io.IOException {
                        Object result = body.get();
                        if (result instanceof java.io.IOException failure) { throw failure; }
                        return (%2$s) result;
                    }
                    """
                            .formatted(i, form.formatted(content)));
        }
        return source + "}";
    }

    private static List<Method> methods(Class<?> bean) {
        return Arrays.stream(bean.getDeclaredMethods())
                .sorted(Comparator.comparing(Method::getName))
                .toList();
    }

    /** One method with one end. */
    private final class Subject {
        private final Object bean;
        private final Method method;
        private final End end;
        private final boolean async;
        private final Type type;

        Subject(Object bean, Method method, End end) {
            this.bean = bean;
            this.method = method;
            this.end = end;
            this.async = CompletionStage.class.isAssignableFrom(method.getReturnType());
            Type returned = GenericTypes.canonical(method.getGenericReturnType());
            this.type =
                    async ? GenericTypes.argument(returned, CompletionStage.class, 0) : returned;
        }

        /** Returns a new value, or the exception. */
        private @Nullable Object outcome() {
            Class<?> raw = GenericTypes.raw(type);
            return switch (end) {
                case VALUE -> new GeneratedValue(type, method.getName().hashCode()).value();
                case NOTHING ->
                        raw == Optional.class
                                ? Optional.empty()
                                : raw == OptionalInt.class ? OptionalInt.empty() : null;
                case UNCHECKED -> new IllegalStateException("sold out");
                case CHECKED -> new IOException("no answer");
            };
        }

        String uncached() {
            return describe(outcome());
        }

        private static String describe(@Nullable Object outcome) {
            return outcome instanceof Throwable failure
                    ? failure.toString()
                    : GeneratedValue.describe(outcome);
        }

        /** Calls the method, whose work ends after a stage, and describes what the caller gets. */
        private CompletableFuture<String> call(int key, CompletableFuture<?> gate)
                throws IllegalAccessException {
            Supplier<@Nullable Object> body =
                    () -> {
                        runs.incrementAndGet();
                        Object outcome = outcome();
                        if (async) {
                            CompletableFuture<@Nullable Object> stage = new CompletableFuture<>();
                            var unused =
                                    gate.thenApply(
                                            open ->
                                                    outcome instanceof Exception e
                                                            ? stage.completeExceptionally(e)
                                                            : stage.complete(outcome));
                            return stage;
                        }
                        gate.join();
                        if (outcome instanceof RuntimeException e) {
                            throw e;
                        }
                        return outcome;
                    };
            try {
                Object result = method.invoke(bean, key, body);
                return async
                        ? ((CompletionStage<?>) result)
                                .handle((value, failure) -> use(failure == null ? value : failure))
                                .toCompletableFuture()
                        : CompletableFuture.completedFuture(use(result));
            } catch (InvocationTargetException e) {
                return CompletableFuture.completedFuture(use(e.getCause()));
            }
        }

        private static String use(@Nullable Object outcome) {
            String seen = describe(outcome);
            if (!(outcome instanceof Throwable)) {
                GeneratedValue.spoil(outcome);
            }
            return seen;
        }

        private void repeat(int key, int times, List<String> seen) throws Exception {
            for (int i = 0; i < times; i++) {
                int before = runs.get();
                seen.add(
                        call(key, CompletableFuture.completedFuture(true))
                                .get(30, TimeUnit.SECONDS));
                hits += runs.get() == before ? 1 : 0;
            }
        }

        List<String> allWays(UserTransaction transaction) throws Exception {
            List<String> seen = new ArrayList<>();
            // A miss, a hit, and hits of the value that the first one has decoded.
            repeat(++keys, 4, seen);
            transaction.begin();
            repeat(++keys, 2, seen);
            transaction.commit();
            repeat(keys, 1, seen);
            together(++keys, seen);
            return seen;
        }

        /** Lets a caller wait for the load of another. */
        private void together(int key, List<String> seen) throws Exception {
            CompletableFuture<Boolean> gate = new CompletableFuture<>();
            List<FutureTask<CompletableFuture<String>>> calls = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                FutureTask<CompletableFuture<String>> call =
                        new FutureTask<>(() -> call(key, gate));
                Thread caller = new Thread(call);
                caller.start();
                while (!call.isDone()
                        && caller.getState() != Thread.State.WAITING
                        && caller.getState() != Thread.State.TIMED_WAITING) {
                    LockSupport.parkNanos(50_000);
                }
                calls.add(call);
            }
            gate.complete(true);
            for (FutureTask<CompletableFuture<String>> call : calls) {
                seen.add(call.get(30, TimeUnit.SECONDS).get(30, TimeUnit.SECONDS));
            }
        }
    }
}

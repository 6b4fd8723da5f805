package example;

import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.MpregInvalidate;
import jakarta.enterprise.context.Dependent;
import jakarta.json.bind.annotation.JsonbProperty;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Two versions of an application. The classes of the second are loaded under the first's names. */
@SuppressWarnings("SameNameButDifferent") // the versions must have the same names
public final class Versions {

    private static final ClassLoader SECOND = new Renaming();

    private Versions() {}

    /** Returns the second version of a class in {@link V1}. */
    static Class<?> second(Class<?> first) throws ClassNotFoundException {
        return SECOND.loadClass(first.getName());
    }

    public interface Quotes {
        Optional<?> find(String id, Callable<Integer> source) throws Exception;

        CompletionStage<?> later(String id, CompletableFuture<Integer> source);

        void changed(String id);
    }

    public interface V1 {
        record Quote(int net) {}

        record Added(int a) {}

        record Removed(int a, int b) {}

        record Retyped(int a) {}

        record Annotated(@JsonbProperty("x") int a) {}

        record Page<T>(List<T> items, Page<T> next) {}

        record Deep(Map<String, Page<? extends Quote[]>> pages) {}

        sealed interface Payment {}

        record Card(int number) implements Payment {}

        class Base {
            public int a;
        }

        class Derived extends Base {}

        record Reordered(int a, int b) {}

        @Dependent
        class Desk implements Quotes {
            @Override
            @MpregCached(region = "r", key = "{id}")
            public Optional<Quote> find(String id, Callable<Integer> source) throws Exception {
                return Optional.ofNullable(source.call()).map(Quote::new);
            }

            @Override
            @MpregCached(region = "r", key = "{id}")
            public CompletionStage<Quote> later(String id, CompletableFuture<Integer> source) {
                return source.thenApply(Quote::new);
            }

            @Override
            @MpregInvalidate(region = "r")
            public void changed(String id) {}
        }
    }

    public interface V2 {
        record Quote(int gross) {}

        record Added(int a, int b) {}

        record Removed(int a) {}

        record Retyped(String a) {}

        record Annotated(@JsonbProperty("y") int a) {}

        record Page<T>(List<T> items, Page<T> next) {}

        record Deep(Map<String, Page<? extends Quote[]>> pages) {}

        sealed interface Payment {}

        record Card(int token) implements Payment {}

        class Base {
            public int b;
        }

        class Derived extends Base {}

        record Reordered(int b, int a) {
            public int sum() {
                return a + b;
            }
        }

        @Dependent
        class Desk implements Quotes {
            @Override
            @MpregCached(region = "r", key = "{id}")
            public Optional<Quote> find(String id, Callable<Integer> source) throws Exception {
                return Optional.ofNullable(source.call()).map(Quote::new);
            }

            @Override
            @MpregCached(region = "r", key = "{id}")
            public CompletionStage<Quote> later(String id, CompletableFuture<Integer> source) {
                return source.thenApply(Quote::new);
            }

            @Override
            @MpregInvalidate(region = "r")
            public void changed(String id) {}
        }
    }

    private static final class Renaming extends ClassLoader {
        Renaming() {
            super(Versions.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve)
                throws ClassNotFoundException {
            // A nested class needs its enclosing class in the same loader.
            boolean outer = name.equals(Versions.class.getName());
            if (!outer && !name.startsWith(V1.class.getName())) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            try (InputStream in =
                    getResourceAsStream(name.replace('.', '/').replace("$V1", "$V2") + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] code =
                        new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
                                .replace("$V2", outer ? "$V2" : "$V1")
                                .getBytes(StandardCharsets.ISO_8859_1);
                return defineClass(name, code, 0, code.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}

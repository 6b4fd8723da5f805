package io.mpreg.api.cdi.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A locking read counts only for the methods that make it. */
class LockingReadsTest {

    enum LockModeType {
        NONE,
        PESSIMISTIC_WRITE
    }

    static class Depot {
        private static final String QUERY = "select scans from parcels for\nupdate";

        Object plain() {
            return LockModeType.NONE + "SELECT scans FROM parcels" + 5_000_000_000L * hashCode();
        }

        Object plain(int overload) {
            return overload > 0.5 ? LockModeType.PESSIMISTIC_WRITE : plain();
        }

        Object direct() {
            return LockModeType.PESSIMISTIC_WRITE;
        }

        Object byAnother() {
            return load(2);
        }

        private Object load(int depth) {
            return depth == 0 ? plain(1) : load(depth - 1);
        }

        Supplier<Object> inALambda() {
            return () -> LockModeType.PESSIMISTIC_WRITE;
        }

        Object bySql() {
            return QUERY;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "plain, false, false",
        "direct, true, true",
        "byAnother, true, true",
        "inALambda, true, true",
        "bySql, false, true"
    })
    void itIsFoundInTheMethodAndInThoseItCalls(String name, boolean byJpa, boolean byAny)
            throws Exception {
        Method method = Depot.class.getDeclaredMethod(name);

        assertThat(LockingReads.byJpa(method)).isEqualTo(byJpa);
        assertThat(LockingReads.byJpaOrSql(method)).isEqualTo(byAny);
    }
}

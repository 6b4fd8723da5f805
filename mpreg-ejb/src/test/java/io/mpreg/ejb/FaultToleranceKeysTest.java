package io.mpreg.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys of MicroProfile Fault Tolerance contain class and method names, which must stay. */
class FaultToleranceKeysTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "io.mpreg.ejb.cluster.Dialler/dial/Timeout",
                "io.mpreg.ejb.cluster.Dialler/dial/Retry",
                "io.mpreg.ejb.cluster.Dialler/readTable/CircuitBreaker",
                "io.mpreg.ejb.federation.GuardedDials/Timeout",
                "io.mpreg.ejb.federation.GuardedDials/Retry",
                "io.mpreg.ejb.federation.GuardedDials/CircuitBreaker",
                "io.mpreg.ejb.storage.StorageOpening/open/Retry",
                "io.mpreg.ejb.storage.StorageProbe/write/Timeout",
                "io.mpreg.ejb.storage.StorageProbe/write/CircuitBreaker"
            })
    void aKeyThatOperatorsWriteNamesAnAnnotation(String key) throws ClassNotFoundException {
        String[] parts = key.split("/", -1);
        Class<?> bean = Class.forName(parts[0]);
        AnnotatedElement guarded =
                parts.length == 2
                        ? bean
                        : Arrays.stream(bean.getMethods())
                                .filter(method -> method.getName().equals(parts[1]))
                                .findAny()
                                .orElseThrow();
        assertThat(guarded.getAnnotations())
                .extracting(annotation -> annotation.annotationType().getSimpleName())
                .contains(parts[parts.length - 1]);
    }
}

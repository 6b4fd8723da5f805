package io.mpreg.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
        assertThat(annotation(key)).isPresent();
    }

    private static Optional<Annotation> annotation(String key) throws ClassNotFoundException {
        String[] parts = key.split("/", -1);
        Class<?> bean = Class.forName(parts[0]);
        AnnotatedElement guarded =
                parts.length == 2
                        ? bean
                        : Arrays.stream(bean.getMethods())
                                .filter(method -> method.getName().equals(parts[1]))
                                .findAny()
                                .orElseThrow();
        return Arrays.stream(guarded.getAnnotations())
                .filter(one -> one.annotationType().getSimpleName().equals(parts[parts.length - 1]))
                .findAny();
    }

    @ParameterizedTest
    @CsvSource({
        "StorageOpening/open/Retry, maxRetries, 20",
        "StorageOpening/open/Retry, delay, 500",
        "StorageProbe/write/Timeout, value, 2000",
        "StorageProbe/write/CircuitBreaker, requestVolumeThreshold, 4",
        "StorageProbe/write/CircuitBreaker, failureRatio, 0.5",
        "StorageProbe/write/CircuitBreaker, delay, 5000"
    })
    void aReleasedDefaultStays(String key, String member, String value)
            throws ReflectiveOperationException {
        Annotation found = annotation("io.mpreg.ejb.storage." + key).orElseThrow();
        assertThat(found.annotationType().getMethod(member).invoke(found)).hasToString(value);
    }
}

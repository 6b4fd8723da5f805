package io.mpreg.test;

import io.mpreg.api.cdi.definition.AnnotationInstance;
import io.mpreg.api.queue.MpregReplicas;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.WithAnnotations;
import java.util.Map;
import java.util.Set;

/** The extension that lets methods written for a cluster run on the one node of a test. */
class OneReplica implements Extension {

    void lower(@Observes @WithAnnotations(MpregReplicas.class) ProcessAnnotatedType<?> type) {
        type.configureAnnotatedType()
                .filterMethods(OneReplica::needsCluster)
                .forEach(
                        method ->
                                method.remove(MpregReplicas.class::isInstance)
                                        .add(
                                                AnnotationInstance.of(
                                                        MpregReplicas.class, Map.of("value", 1))));
    }

    /* An invalid number stays, and fails the test as it would fail a deployment. */
    private static boolean needsCluster(AnnotatedMethod<?> method) {
        MpregReplicas replicas = method.getAnnotation(MpregReplicas.class);
        return replicas != null && Set.of(3, 5, 7).contains(replicas.value());
    }
}

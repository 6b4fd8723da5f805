package io.mpreg.it.contract;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * The order of the test classes: by {@link SharedNode}, then by {@code @Order}, then by name.
 * Classes with a node of their own come last.
 */
public final class NodeOrder implements ClassOrderer {
    @Override
    public void orderClasses(ClassOrdererContext context) {
        // The sorts are stable, so the last one has precedence.
        new ClassOrderer.ClassName().orderClasses(context);
        new ClassOrderer.OrderAnnotation().orderClasses(context);
        context.getClassDescriptors().sort(Comparator.comparingInt(NodeOrder::rank));
    }

    private static int rank(ClassDescriptor test) {
        return test.findAnnotation(RunsOn.class)
                .map(on -> on.value().ordinal())
                .orElse(Integer.MAX_VALUE);
    }
}

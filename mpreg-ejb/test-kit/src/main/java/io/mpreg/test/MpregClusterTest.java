package io.mpreg.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives each test a fresh {@link TestCluster} with the same beans on every node; implies {@link
 * MpregTestExtension}. Beans and configuration add to those of enclosing classes and of {@link
 * MpregTest}.
 *
 * @since 0.3
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(MpregTestExtension.class)
public @interface MpregClusterTest {
    /** The bean classes of the application; no others are discovered. */
    Class<?>[] beans() default {};

    /** Configuration keys of every node, each as {@code key=value}. */
    String[] config() default {};

    /** The number of nodes, from 1 to 7. The innermost annotation decides. */
    int nodes() default TestCluster.DEFAULT_NODES;
}

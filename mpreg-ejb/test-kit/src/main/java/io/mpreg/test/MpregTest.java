package io.mpreg.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The beans and the configuration of a test's node; implies {@link MpregTestExtension}. A method or
 * a nested class adds to what its enclosing classes say.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(MpregTestExtension.class)
public @interface MpregTest {
    /** The bean classes of the application; no others are discovered. */
    Class<?>[] beans() default {};

    /** Configuration keys, each as {@code key=value}. */
    String[] config() default {};
}

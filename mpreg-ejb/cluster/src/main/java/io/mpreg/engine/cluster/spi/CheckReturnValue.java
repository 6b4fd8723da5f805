package io.mpreg.engine.cluster.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * The mark of a method whose result must not be ignored, as that of each method that returns a
 * {@link SendResult}. Error Prone knows the annotation by its simple name, and fails the build.
 */
@Documented
@Target(ElementType.METHOD)
public @interface CheckReturnValue {}

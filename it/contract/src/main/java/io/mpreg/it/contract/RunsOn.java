package io.mpreg.it.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The shared node that runs before the deployments of a test class. The class finds it without
 * queues of clients and without undecided transactions. A class that needs other settings, or stops
 * its node, deploys the EAR itself.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RunsOn {
    SharedNode value();
}

package org.jboss.ejb3.annotation;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** A stand-in for WildFly's annotation of this name. */
@Retention(RetentionPolicy.RUNTIME)
public @interface ResourceAdapter {
    String value();
}

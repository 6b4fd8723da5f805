/**
 * An EJB module that sends from life cycle callbacks. {@code EjbModuleIT} deploys it without a web
 * module.
 */
@NullMarked
package io.mpreg.it.probe.ejbmodule;

import org.jspecify.annotations.NullMarked;

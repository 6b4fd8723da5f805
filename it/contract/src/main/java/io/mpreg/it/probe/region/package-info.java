/** A bean that declares a cache region. {@code InjectionIT} deploys it with each attachment. */
@NullMarked
package io.mpreg.it.probe.region;

import org.jspecify.annotations.NullMarked;

/**
 * A subscriber under a persistent name, which {@code InjectionIT} deploys with every attachment.
 */
@NullMarked
package io.mpreg.it.probe.name;

import org.jspecify.annotations.NullMarked;

/**
 * A subscriber under a persistent name and a consumer with bindings and limits, which {@code
 * InjectionIT} deploys with every attachment.
 */
@NullMarked
package io.mpreg.it.probe.name;

import org.jspecify.annotations.NullMarked;

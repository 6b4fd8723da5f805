/**
 * The rules of streams as an application meets them, which {@code InjectionIT} deploys with every
 * attachment. Start at {@link io.mpreg.it.probe.stream.StreamRules}.
 */
@NullMarked
package io.mpreg.it.probe.stream;

import org.jspecify.annotations.NullMarked;

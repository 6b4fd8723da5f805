/**
 * The guide's tenants with EclipseLink. The contract tests deploy it. Start at {@link
 * io.mpreg.it.probe.carried.eclipselink.EclipseLinkInvoices}.
 */
@NullMarked
package io.mpreg.it.probe.carried.eclipselink;

import org.jspecify.annotations.NullMarked;

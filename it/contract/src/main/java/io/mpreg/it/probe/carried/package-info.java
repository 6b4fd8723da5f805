/**
 * The application of the guide to tenants. The contract tests deploy it. Start at {@link
 * io.mpreg.it.probe.carried.TenantCarrier}.
 */
@NullMarked
package io.mpreg.it.probe.carried;

import org.jspecify.annotations.NullMarked;

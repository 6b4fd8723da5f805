/**
 * The sockets between clusters: dialling under MicroProfile Fault Tolerance, credentials, and
 * accepted connections. The node bean and the endpoint {@code /mpreg/federation} use it. Start at
 * {@link io.mpreg.ejb.federation.FederationSockets}.
 */
@NullMarked
package io.mpreg.ejb.federation;

import org.jspecify.annotations.NullMarked;

/**
 * The remote client, which speaks a node's protocol from any JVM, and the threads and leases that
 * it shares with injected clients and adapters. Applications use the public types of this package;
 * the subpackages are internal. Start at {@link io.mpreg.client.MpregClients}.
 */
@NullMarked
package io.mpreg.client;

import org.jspecify.annotations.NullMarked;

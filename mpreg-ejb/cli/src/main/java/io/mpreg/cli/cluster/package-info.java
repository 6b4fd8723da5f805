/**
 * The commands that move work between the nodes of a cluster, and wait until it has moved. The
 * commands {@code node} and {@code queue} use them. Start at {@link DrainCommand}.
 */
@NullMarked
package io.mpreg.cli.cluster;

import org.jspecify.annotations.NullMarked;

/**
 * The tables of traffic. The command {@code top} shows them. Start at {@link
 * io.mpreg.cli.traffic.TrafficView}.
 */
@NullMarked
package io.mpreg.cli.traffic;

import org.jspecify.annotations.NullMarked;

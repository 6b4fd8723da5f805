/**
 * The rates of a node's clients and of its busiest topics. Systems and connections count, and REST
 * reads. Start at {@link io.mpreg.engine.traffic.ClientTraffic}.
 */
@NullMarked
package io.mpreg.engine.traffic;

import org.jspecify.annotations.NullMarked;

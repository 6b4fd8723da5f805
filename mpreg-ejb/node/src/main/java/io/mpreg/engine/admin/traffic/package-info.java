/**
 * The REST lists of traffic by client, application, user and topic. The table of routes uses it.
 * Start at {@link io.mpreg.engine.admin.traffic.TrafficResource}.
 */
@NullMarked
package io.mpreg.engine.admin.traffic;

import org.jspecify.annotations.NullMarked;

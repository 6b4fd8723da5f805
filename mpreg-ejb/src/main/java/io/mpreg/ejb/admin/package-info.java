/**
 * The carriers of a node's facts in a server: the port of REST, JMX and MicroProfile Metrics. The
 * node's bean opens them, and the web module uses the port. Start at {@link
 * io.mpreg.ejb.admin.AdminPort}.
 */
@NullMarked
package io.mpreg.ejb.admin;

import org.jspecify.annotations.NullMarked;

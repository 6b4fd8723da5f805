/**
 * The client, the threads and the options that the sessions of one connection share. All other
 * packages of the provider use it. Start at {@link io.mpreg.jms.link.ConnectionScope}.
 */
@NullMarked
package io.mpreg.jms.link;

import org.jspecify.annotations.NullMarked;

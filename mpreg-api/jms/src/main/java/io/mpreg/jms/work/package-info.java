/**
 * The modes of a session: when its deliveries are acknowledged and its messages sent. Sessions use
 * it, and transaction managers call its XA resource. Start at {@link
 * io.mpreg.jms.work.SessionWork}.
 */
@NullMarked
package io.mpreg.jms.work;

import org.jspecify.annotations.NullMarked;

/**
 * The exceptions that Jakarta Messaging names, made from MPREG's errors. Every other package of the
 * provider throws through it. Start with {@link io.mpreg.jms.error.JmsErrors}.
 */
@NullMarked
package io.mpreg.jms.error;

import org.jspecify.annotations.NullMarked;

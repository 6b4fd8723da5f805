/**
 * The resource adapter, by which an application server gives the provider to its applications. The
 * server configures the public classes as JavaBeans. Start at {@link
 * io.mpreg.jms.adapter.MpregResourceAdapter}.
 */
@NullMarked
package io.mpreg.jms.adapter;

import org.jspecify.annotations.NullMarked;

/**
 * Opening and probing the data folder under MicroProfile Fault Tolerance. The node bean and the
 * health checks use it, and its class names are part of configuration keys. Start at {@link
 * StorageOpening}.
 */
@NullMarked
package io.mpreg.ejb.storage;

import org.jspecify.annotations.NullMarked;

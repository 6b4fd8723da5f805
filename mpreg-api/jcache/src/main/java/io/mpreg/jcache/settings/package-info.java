/**
 * The settings of a cache manager, from its URI, its properties and a file. A manager reads them
 * once, without a node. Start at {@link io.mpreg.jcache.settings.ManagerSettings}.
 */
@NullMarked
package io.mpreg.jcache.settings;

import org.jspecify.annotations.NullMarked;

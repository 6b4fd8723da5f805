/**
 * The sources of addresses at which other nodes may be found: a list, a DNS name and a database
 * table. The mesh asks them periodically. Start at {@link io.mpreg.network.fabric.seed.SeedSource}.
 */
@NullMarked
package io.mpreg.network.fabric.seed;

import org.jspecify.annotations.NullMarked;

/**
 * The application that the workload {@code sessions} packs. It runs in the server and knows no
 * cache. {@link io.mpreg.bench.jcache.shop.CartServlet} is its only class.
 */
@NullMarked
package io.mpreg.bench.jcache.shop;

import org.jspecify.annotations.NullMarked;

/**
 * The application that the workload {@code sessions} packs. It runs in the server and knows no
 * cache. {@link io.mpreg.bench.sessions.shop.CartServlet} is its only class.
 */
@NullMarked
package io.mpreg.bench.sessions.shop;

import org.jspecify.annotations.NullMarked;

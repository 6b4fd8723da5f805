/**
 * The servlets that {@code transaction-cost} packs into applications. They run in the server and
 * use no other class of the benchmarks. Start with {@link
 * io.mpreg.bench.transactions.probe.CostServlet}.
 */
@NullMarked
package io.mpreg.bench.transactions.probe;

import org.jspecify.annotations.NullMarked;

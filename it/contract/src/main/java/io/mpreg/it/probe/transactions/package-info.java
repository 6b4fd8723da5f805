/**
 * A test application that runs scripts of database writes and MPREG operations in JTA transactions.
 * The transaction contract deploys it. {@link io.mpreg.it.probe.transactions.Script} lists the
 * steps.
 */
@NullMarked
package io.mpreg.it.probe.transactions;

import org.jspecify.annotations.NullMarked;

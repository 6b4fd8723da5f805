/**
 * The contract of JTA transactions, which both server modules run. {@code TransactionContract}
 * holds the rules for every way to a node, with an outbox and without. The databases run outside
 * the server, so the tests read them directly.
 */
@NullMarked
package io.mpreg.it.contract.transactions;

import org.jspecify.annotations.NullMarked;

/**
 * The ledger's application, which also runs on 0.5.0 and has no idempotent method. The test kit and
 * real servers run it. Start at {@link io.mpreg.ledger.app.Receivers}.
 */
@NullMarked
package io.mpreg.ledger.app;

import org.jspecify.annotations.NullMarked;

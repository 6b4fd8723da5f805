/**
 * The classes that connect the ledger's application to a server. They run only in its WAR. Start at
 * {@link io.mpreg.faults.ledger.web.ServerResources}.
 */
@NullMarked
package io.mpreg.faults.ledger.web;

import org.jspecify.annotations.NullMarked;

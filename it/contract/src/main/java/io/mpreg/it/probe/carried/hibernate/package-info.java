/**
 * The guide's tenants with Hibernate. The contract tests deploy it. Start at {@link
 * io.mpreg.it.probe.carried.hibernate.HibernateInvoices}.
 */
@NullMarked
package io.mpreg.it.probe.carried.hibernate;

import org.jspecify.annotations.NullMarked;

/**
 * The means with which a resource answers: the request's fields, other members, paging and history.
 * The resources use them. Start at {@link io.mpreg.engine.admin.inquiry.Inquiry}.
 */
@NullMarked
package io.mpreg.engine.admin.inquiry;

import org.jspecify.annotations.NullMarked;

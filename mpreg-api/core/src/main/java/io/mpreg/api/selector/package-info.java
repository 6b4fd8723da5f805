/**
 * The selector of an annotated method. Applications put it on subscribers and consumers. Start at
 * {@link io.mpreg.api.selector.MpregSelector}.
 */
@NullMarked
package io.mpreg.api.selector;

import org.jspecify.annotations.NullMarked;

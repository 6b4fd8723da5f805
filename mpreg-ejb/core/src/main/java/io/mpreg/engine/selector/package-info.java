/**
 * Message selectors: conditions on headers, in the language of Jakarta Messaging. Subscriptions,
 * consumers and bindings use them to choose messages. Start at {@link
 * io.mpreg.engine.selector.MessageSelector}.
 */
@NullMarked
package io.mpreg.engine.selector;

import org.jspecify.annotations.NullMarked;

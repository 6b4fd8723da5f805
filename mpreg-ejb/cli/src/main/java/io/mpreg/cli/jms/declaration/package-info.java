/**
 * The beans, references and definitions that an application declares for Jakarta Messaging, which
 * the wiring resolves. Start at {@link io.mpreg.cli.jms.declaration.Declarations}.
 */
@NullMarked
package io.mpreg.cli.jms.declaration;

import org.jspecify.annotations.NullMarked;

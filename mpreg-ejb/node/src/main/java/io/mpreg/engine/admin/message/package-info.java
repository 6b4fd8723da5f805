/**
 * The REST routes that tell why a queue stands, and that find and repair single messages. The table
 * of routes adds them. Start with {@link io.mpreg.engine.admin.message.RepairResource}.
 */
@NullMarked
package io.mpreg.engine.admin.message;

import org.jspecify.annotations.NullMarked;

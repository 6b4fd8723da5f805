/** The part of the application that uses the server's own broker, by Jakarta Messaging. */
@NullMarked
package io.mpreg.bench.beans.app.broker;

import org.jspecify.annotations.NullMarked;

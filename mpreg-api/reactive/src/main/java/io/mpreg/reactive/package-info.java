/**
 * The connector {@code mpreg} of MicroProfile Reactive Messaging, over the application's injected
 * client. The server finds it; an application needs only {@link io.mpreg.reactive.MpregMetadata},
 * if anything. Start at {@link io.mpreg.reactive.MpregConnector}.
 */
@NullMarked
package io.mpreg.reactive;

import org.jspecify.annotations.NullMarked;

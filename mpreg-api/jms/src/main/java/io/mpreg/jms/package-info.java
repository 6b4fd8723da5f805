/**
 * The provider of Jakarta Messaging 3.1. Applications use the factory, and then only the interfaces
 * of {@code jakarta.jms}. Start at {@link io.mpreg.jms.MpregConnectionFactory}.
 */
@NullMarked
package io.mpreg.jms;

import org.jspecify.annotations.NullMarked;

package io.mpreg.cli.jms.wiring;

import io.mpreg.cli.jms.declaration.Bean;
import io.mpreg.cli.jms.declaration.JndiName;
import java.util.Map;

/**
 * A message-driven bean on MPREG.
 *
 * @param additions activation properties that the adapter needs besides the destination
 */
public record Listener(Bean bean, JndiName destination, Map<String, String> additions) {}

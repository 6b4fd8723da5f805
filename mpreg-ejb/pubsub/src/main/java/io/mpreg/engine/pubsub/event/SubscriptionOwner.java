package io.mpreg.engine.pubsub.event;

import io.mpreg.engine.gate.Caller;
import io.mpreg.wire.text.LogText;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The owner of a subscription, for operators. An id alone is ambiguous, because each client has its
 * own ids.
 *
 * @param client the name of the application or remote client; empty if it has none
 * @param user the authenticated user; empty for none
 * @param address the address of a remote client; otherwise empty
 */
public record SubscriptionOwner(String client, String user, String address) {

    /** The owner of a group, or of a durable name without a listener. */
    public static final SubscriptionOwner NOBODY = new SubscriptionOwner("", "", "");

    public static SubscriptionOwner of(Caller caller, String client) {
        String application = caller.application();
        boolean remote = caller.origin() == Caller.Origin.REMOTE;
        String address = Caller.addressIn(application).orElse(application);
        return new SubscriptionOwner(
                client.isEmpty() && !remote ? application : client,
                caller.principal(),
                remote ? address : "");
    }

    /** Returns the non-empty components by name. */
    Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("client", client);
        facts.put("user", user);
        facts.put("address", address);
        facts.values().removeIf(String::isEmpty);
        return facts;
    }

    /**
     * Returns text for a log, such as {@code (client 'desk', user 'ann', address '10.0.0.5:5123')}.
     */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        facts().forEach(
                        (name, value) ->
                                text.append(text.isEmpty() ? " (" : ", ")
                                        .append(name)
                                        .append(" '")
                                        .append(LogText.of(value))
                                        .append('\''));
        return text.isEmpty() ? "" : text.append(')').toString();
    }
}

package io.mpreg.engine.pubsub.event;

import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.log.LogText;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The one to whom a subscription belongs, for operators: an id alone says nothing, since each
 * client counts its own.
 *
 * @param client the application, or what a remote client calls itself; empty if it has no name
 * @param user the authenticated user; empty for nobody
 * @param address where a remote client is; empty for others
 */
public record SubscriptionOwner(String client, String user, String address) {

    /** Nobody: a group, or a durable name without a subscriber. */
    public static final SubscriptionOwner NOBODY = new SubscriptionOwner("", "", "");

    /** How callers over a WebSocket are called, before their address. */
    private static final String SOCKET = "ws ";

    public static SubscriptionOwner of(Caller caller, String client) {
        String application = caller.application();
        boolean remote = caller.origin() == Caller.Origin.REMOTE;
        String address =
                application.startsWith(SOCKET)
                        ? application.substring(SOCKET.length())
                        : application;
        return new SubscriptionOwner(
                client.isEmpty() && !remote ? application : client,
                caller.principal(),
                remote ? address : "");
    }

    /** What is known, by name. */
    Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("client", client);
        facts.put("user", user);
        facts.put("address", address);
        facts.values().removeIf(String::isEmpty);
        return facts;
    }

    /** The same for a log, such as {@code (client 'desk', user 'ann', address '10.0.0.5:5123')}. */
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

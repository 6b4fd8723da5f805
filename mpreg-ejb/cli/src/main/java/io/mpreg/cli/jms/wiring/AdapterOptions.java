package io.mpreg.cli.jms.wiring;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The properties that the adapter's {@code ra.xml} declares, and the advice for other ones. */
public final class AdapterOptions {
    private static final List<String> COMMON =
            List.of(
                    "url",
                    "userName",
                    "password",
                    "application",
                    "identity",
                    "roles",
                    "ignoreLogins",
                    "objectFilter",
                    "createQueues");

    /** The properties of a connection factory. */
    public static final List<String> FACTORY =
            common("user", "clientId", "transactional", "localTransactions");

    /** The activation properties of a bean. */
    public static final List<String> ACTIVATION =
            common(
                    "destinationLookup",
                    "destination",
                    "destinationType",
                    "connectionFactoryLookup",
                    "messageSelector",
                    "acknowledgeMode",
                    "subscriptionDurability",
                    "subscriptionName",
                    "clientId",
                    "shareSubscriptions",
                    "maxConcurrency",
                    "maxSession",
                    "maxSessions",
                    "prefetch");

    private AdapterOptions() {}

    private static List<String> common(String... further) {
        return Stream.concat(COMMON.stream(), Stream.of(further)).toList();
    }

    /** Returns the adapter's spelling of a property. */
    static Optional<String> spelling(List<String> known, String property) {
        String wanted = property.equalsIgnoreCase("user") ? "userName" : property;
        return known.stream().filter(wanted::equalsIgnoreCase).findFirst();
    }

    /** Returns the note for a property of another provider. */
    static String withoutEffect(String property) {
        String name = property.toLowerCase(Locale.ROOT);
        String advice;
        if (name.matches(".*(redeliver|failure|retry|dlq).*")) {
            advice = "set the queue's retries with `mpreg queue configure`";
        } else if (name.matches(".*(windowsize|readahead|maxmessages|batchsize).*")) {
            advice = "prefetch limits the messages that are taken in advance";
        } else if (name.matches(".*(connect|host|port|server|bus|target|^ha$).*")) {
            advice = "the adapter uses the node of its server, or its url";
        } else if (name.contains("transactiontimeout")) {
            advice = "the server's transaction timeout applies";
        } else if (name.contains("selector")) {
            advice = "give the consumers a selector";
        } else if (name.equals("sharedurablesubscription")) {
            advice = "the servers of a cluster always share a bean's durable subscription";
        } else if (name.equals("durable")) {
            advice = "choose the queue's durability with `mpreg queue create`";
        } else {
            advice = "MPREG has no such setting, so it can be removed";
        }
        return "the property " + property + " has no effect; " + advice;
    }
}

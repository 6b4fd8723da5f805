package io.mpreg.jms.adapter;

import jakarta.jms.Session;
import java.util.Optional;

/**
 * The checked activation properties of a bean, but for those that need JNDI.
 *
 * @param topic whether the bean wants a topic; empty if it does not say
 * @param mode the acknowledgement mode outside transactions
 * @param shared whether the servers of a cluster share a non-durable subscription
 */
record BeanSettings(
        Optional<Boolean> topic, int mode, boolean durable, boolean shared, int concurrency) {

    private static final int CONCURRENCY = 15;

    static BeanSettings of(Settings settings) {
        settings.options();
        Optional<String> type =
                settings.choice(
                        "destinationType",
                        "jakarta.jms.Queue",
                        "jakarta.jms.Topic",
                        "javax.jms.Queue",
                        "javax.jms.Topic",
                        "Queue",
                        "Topic");
        Optional<String> mode =
                settings.choice("acknowledgeMode", "Auto-acknowledge", "Dups-ok-acknowledge");
        // Liberty's engine has the last two words.
        Optional<String> durability =
                settings.choice(
                        "subscriptionDurability",
                        "Durable",
                        "NonDurable",
                        "DurableShared",
                        "NonDurableShared");
        return new BeanSettings(
                type.map(name -> name.endsWith("Topic")),
                mode.orElse("").startsWith("Dups")
                        ? Session.DUPS_OK_ACKNOWLEDGE
                        : Session.AUTO_ACKNOWLEDGE,
                durability.orElse("").startsWith("Durable"),
                settings.flag("shareSubscriptions", durability.orElse("").endsWith("Shared")),
                settings.count("maxConcurrency", CONCURRENCY));
    }
}

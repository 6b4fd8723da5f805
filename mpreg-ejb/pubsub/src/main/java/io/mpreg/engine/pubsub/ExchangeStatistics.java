package io.mpreg.engine.pubsub;

import io.mpreg.engine.pubsub.spi.DropReason;
import java.util.Map;

/**
 * The counts of an exchange since its start.
 *
 * @param published messages accepted from publishers
 * @param delivered messages delivered to listeners
 * @param failed messages whose listener threw
 * @param unreadable messages whose payload could not be converted
 * @param unsaved messages that a persistent name has missed, because its queue could not store them
 * @param missedByQueues copies of publications without a guarantee that a bound queue has not
 *     confirmed
 * @param evictedIds ids of EXACTLY_ONCE publications evicted before their expiry
 * @param dropped messages that subscribers did not get, by reason
 * @param subscriptions active subscriptions
 * @param backlogMessages messages retained for replay
 * @param backlogBytes approximate size of the backlog
 */
public record ExchangeStatistics(
        long published,
        long delivered,
        long failed,
        long unreadable,
        long unsaved,
        long missedByQueues,
        long evictedIds,
        Map<DropReason, Long> dropped,
        int subscriptions,
        long backlogMessages,
        long backlogBytes) {}

package io.mpreg.engine.transport;

import io.mpreg.engine.route.UnifiedMessage;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The recipients of a session that messages go to, in the order in which they joined. Messages one
 * behind the other mostly have the same ones: each goes to the first so many of the audience that
 * they share.
 *
 * <p><b>Threads.</b> It grows under the lock of the outbox. Those who go before a message's own
 * count stay what they are, so whoever sends it may read them without.
 */
final class RecipientList {

    private static final int SPARE_CAPACITY = 4;

    private volatile @Nullable Recipient[] recipients = new Recipient[SPARE_CAPACITY];
    private int size;

    /** The ids of the first ones, as they were last asked for; of the one who sends. */
    private List<String> ids = List.of();

    RecipientList(Recipient first) {
        recipients[0] = first;
        size = 1;
    }

    boolean startsWith(Recipient first) {
        return recipients[0] == first;
    }

    /**
     * Lets a recipient follow the first so many.
     *
     * @return the audience whose first so many and one they are: this one or a copy
     */
    RecipientList with(int count, Recipient next) {
        if (count < size) {
            return recipients[count] == next ? this : first(count).with(count, next);
        }
        @Nullable Recipient[] all = recipients;
        if (count == all.length) {
            all = Arrays.copyOf(all, 2 * count);
        }
        all[count] = next;
        recipients = all;
        size = count + 1;
        return this;
    }

    private RecipientList first(int count) {
        RecipientList copy = new RecipientList(get(0));
        copy.recipients = Arrays.copyOf(recipients, count + SPARE_CAPACITY);
        Arrays.fill(copy.recipients, count, count + SPARE_CAPACITY, null);
        copy.size = count;
        return copy;
    }

    Recipient get(int index) {
        return Objects.requireNonNull(recipients[index]);
    }

    /** Whether all of the first so many still want a message. */
    boolean allWant(UnifiedMessage message, int count) {
        @Nullable Recipient[] all = recipients;
        for (int i = 0; i < count; i++) {
            Recipient recipient = all[i];
            if (recipient == null || !recipient.wants(message)) {
                return false;
            }
        }
        return true;
    }

    /** The ids of the first so many; the same list as before for as many. */
    List<String> ids(int count) {
        if (ids.size() != count) {
            ids =
                    Arrays.stream(recipients, 0, count)
                            .map(recipient -> get(recipient).id())
                            .toList();
        }
        return ids;
    }

    /** The ids of those of the first so many that still want a message. */
    List<String> idsWanting(UnifiedMessage message, int count) {
        return Arrays.stream(recipients, 0, count)
                .map(RecipientList::get)
                .filter(recipient -> recipient.wants(message))
                .map(Recipient::id)
                .toList();
    }

    private static Recipient get(@Nullable Recipient recipient) {
        return Objects.requireNonNull(recipient);
    }
}

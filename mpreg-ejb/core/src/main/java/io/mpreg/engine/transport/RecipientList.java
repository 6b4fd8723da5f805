package io.mpreg.engine.transport;

import io.mpreg.engine.route.UnifiedMessage;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The recipients of pushes, in the order of joining. Consecutive pushes usually have the same
 * recipients, so they share one list and each stores only a length.
 *
 * <p><b>Threads.</b> The list grows under the outbox lock. Existing elements never change, so the
 * sending thread reads them without it.
 */
final class RecipientList {

    private static final int SPARE_CAPACITY = 4;

    private volatile @Nullable Recipient[] recipients = new Recipient[SPARE_CAPACITY];
    private int size;

    /** The last result of {@link #ids(int)}. Used by the sending thread only. */
    private List<String> ids = List.of();

    RecipientList(Recipient first) {
        recipients[0] = first;
        size = 1;
    }

    @SuppressWarnings("ReferenceEquality") // the same instance
    boolean startsWith(Recipient first) {
        return recipients[0] == first;
    }

    /**
     * Returns a list that starts with the first {@code count} recipients and then {@code next}:
     * this list if possible, otherwise a copy.
     */
    @SuppressWarnings("ReferenceEquality") // the same instance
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

    /** Returns whether the first {@code count} recipients all still want the message. */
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

    /** Returns the first {@code count} ids. Repeated calls with one count return the same list. */
    List<String> ids(int count) {
        if (ids.size() != count) {
            ids =
                    Arrays.stream(recipients, 0, count)
                            .map(recipient -> get(recipient).id())
                            .toList();
        }
        return ids;
    }

    /** Returns the first {@code count} ids, without recipients that no longer want the message. */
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
